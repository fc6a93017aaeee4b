/**
 * The pictures that are generated from text. `npx -y pnpm@12 --filter @synod/docs-site draw` writes them into
 * docs/images. Run that command after changing the figures in docs/bench.md, or after changing docs/images/demo.txt
 * (the output of `pnpm demo`).
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { clone } from './repository-links.ts'
import { speedChart } from './speed-chart.ts'
import { terminalPicture } from './terminal-picture.ts'

export const images = join(clone, 'docs', 'images')

/** Returns the text of each picture, keyed by file name. */
export function pictures(): Readonly<Record<string, string>> {
  const demo = shortened(readFileSync(join(images, 'demo.txt'), 'utf8').trimEnd().split('\n'))
  return {
    'speed.svg': speedChart(readFileSync(join(clone, 'docs', 'bench.md'), 'utf8')),
    'demo.svg': terminalPicture('The output of the demo, which kills the leader', demo, /kill -9 of the|is the new leader,|demo passed/),
  }
}

/**
 * Shortens the output of the demo. Leaves out the startup of the cluster and most of the table. Of consecutive progress
 * reports, only the first and the last are kept.
 */
function shortened(lines: readonly string[]): string[] {
  const shown = lines.slice(lines.findIndex((line) => line.includes('is the leader;')))
  const isProgress = (line: string | undefined): boolean => line?.includes(' appended, ') === true
  const isInside = (line: string, index: number): boolean =>
    isProgress(line) && isProgress(shown[index - 1] ?? line) && isProgress(shown[index + 1])
  return shown.filter((line, index) => !isInside(line, index) && (!line.startsWith('  ') || /^ *\d|longest pause|verify/.test(line)))
}
