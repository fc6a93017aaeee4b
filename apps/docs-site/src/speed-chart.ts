import { svg, svgText } from './svg.ts'

interface Bar {
  readonly store: string
  readonly rate: number
  readonly note: string
}

const width = 720
const left = 112
const barHeight = 18
const rowHeight = 28
const stores = ['Synod', 'JetStream R3', 'etcd']

/** Draws the main figures of docs/bench.md as bars. `page` is the text of that file. */
export function speedChart(page: string): string {
  const appends = barsOf(page, /^\| 256 \| (.+?) \| ([\d,]+) \|.*\| ([^|]*) \| [^|]* \|$/gm)
  const replay = barsOf(page, /^\| ([A-Z][^|]*?) \| ([\d,]+) \| [^|]*each parsed() \|/gm)
  const panels = [
    { title: 'Appends per second', subtitle: '256 in flight, events of 256 bytes', bars: appends },
    { title: 'Events per second in a replay', subtitle: '200,000 events, one reader', bars: replay },
  ]
  const content: string[] = []
  let y = 32
  for (const { title, subtitle, bars } of panels) {
    content.push(
      svgText({ x: 20, y, text: title, kind: 'title' }),
      svgText({ x: width - 20, y, text: subtitle, kind: 'quiet', isAtEnd: true }),
    )
    const max = Math.max(...bars.map(({ rate }) => rate))
    for (const { store, rate, note } of bars) {
      y += rowHeight
      const length = Math.round((rate / max) * 300)
      const label = `${rate.toLocaleString('en')}${note === '' ? '' : ` · ${note}`}`
      content.push(
        svgText({ x: 20, y, text: store }),
        `<rect class="${store === 'Synod' ? 'own' : 'other'}" x="${left}" y="${y - 14}" width="${length}" height="${barHeight}" rx="3"/>`,
        svgText({ x: left + length + 8, y, text: label }),
      )
    }
    y += 44
  }
  return svg(
    width,
    y - 24,
    panels.map(({ title, bars }) => `${title}: ${bars.map(({ store, rate }) => `${store} ${rate}`).join(', ')}`).join('. '),
    content,
  )
}

function barsOf(page: string, row: RegExp): Bar[] {
  const found = new Map(
    [...page.matchAll(row)].map(([, store = '', rate = '', note = '']) => [store, { store, rate: Number(rate.replaceAll(',', '')), note }]),
  )
  return stores.flatMap((store) => found.get(store) ?? [])
}
