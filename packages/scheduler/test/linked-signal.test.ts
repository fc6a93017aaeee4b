import { getEventListeners } from 'node:events'
import { LinkedSignal } from '@synod/scheduler'
import { expect, test } from 'vitest'

test('a linked signal gets the reason of the first source that is aborted, even through another linked signal', () => {
  const [first, second] = [new AbortController(), new AbortController()]
  const { signal } = new LinkedSignal(new LinkedSignal(first.signal, undefined).signal, second.signal)
  expect(signal.aborted).toBe(false)
  first.abort('first')
  second.abort('second')
  expect(signal.reason).toBe('first')
})

test('a linked signal is aborted from the start if one of its sources is', () => {
  expect(new LinkedSignal(new AbortController().signal, AbortSignal.abort('over')).signal.reason).toBe('over')
})

test('linked signals share one listener, and a source no longer reaches those that were disposed of', () => {
  const source = new AbortController()
  const linked = Array.from({ length: 3 }, () => new LinkedSignal(source.signal))
  expect(getEventListeners(source.signal, 'abort')).toHaveLength(1)
  linked[1]![Symbol.dispose]()
  source.abort()
  expect(linked.map(({ signal }) => signal.aborted)).toEqual([true, false, true])
})

test('a source loses its listener when the last linked signal is disposed of, and can be followed again', () => {
  const source = new AbortController()
  const first = new LinkedSignal(source.signal)
  first[Symbol.dispose]()
  expect(getEventListeners(source.signal, 'abort')).toHaveLength(0)
  const second = new LinkedSignal(source.signal)
  first[Symbol.dispose]()
  source.abort()
  expect([first.signal.aborted, second.signal.aborted]).toEqual([false, true])
})

test('if a listener of the first source aborts the second one, a linked signal gets the reason of the first', () => {
  const [first, second] = [new AbortController(), new AbortController()]
  first.signal.addEventListener('abort', () => second.abort('second'))
  const { signal } = new LinkedSignal(first.signal, second.signal)
  first.abort('first')
  expect(signal.reason).toBe('first')
})
