import { expect, test } from 'vitest'
import { DemoScreen } from '../../src/demo/demo-screen.ts'

test('a line is printed even if the progress bars end before they are drawn again', () => {
  let printed = ''
  const terminal = { isTTY: true, columns: 100, write: (text: string) => void (printed += text) }
  const screen = new DemoScreen(terminal as unknown as NodeJS.WriteStream)
  screen.progress(1, 1, 2)
  screen.say('n1 is ready again')
  screen.endProgress()
  expect(printed).toContain('n1 is ready again')
})
