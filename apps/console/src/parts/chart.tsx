/** A line chart of the last few minutes. */
import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import UPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'

interface Curve {
  readonly label: string
  /** One value for each time. Undefined leaves a gap. */
  readonly values: readonly (number | undefined)[]
}

export interface ChartProps {
  readonly title: string
  readonly unit: string
  /** Seconds since 1970. */
  readonly times: readonly number[]
  readonly curves: readonly Curve[]
}

const height = 140
/** These colours can be told apart on a light and on a dark page, and by most colour-blind people. */
const colours = ['#2f7de1', '#e0862a', '#2fa37c', '#b45fd0', '#c9a20c', '#d2506a', '#5b8f9e']
const axisColour = '#878c94'
const gridColour = 'rgb(135 140 148 / 18%)'

export function Chart({ title, unit, times, curves }: ChartProps): JSX.Element {
  const container = useRef<HTMLDivElement>(null)
  const plot = useRef<UPlot>(undefined)
  const labels = curves.map(({ label }) => label).join()
  const data = [[...times], ...curves.map(({ values }) => values.map((value) => value ?? null))] as UPlot.AlignedData
  useEffect(() => {
    const element = container.current
    if (element === null) return undefined
    const created = new UPlot(optionsFor(unit, curves, element.clientWidth), data, element)
    plot.current = created
    const observer = new ResizeObserver(() => created.setSize({ width: element.clientWidth, height }))
    observer.observe(element)
    return () => {
      observer.disconnect()
      created.destroy()
    }
  }, [labels, unit])
  useEffect(() => plot.current?.setData(data), [times])
  return (
    <figure class="chart">
      <figcaption>
        {title}
        <span class="legend">
          {curves.map(({ label, values }, index) => (
            <span key={label}>
              <i style={{ background: colours[index % colours.length] }} />
              {label} <b>{format(values.at(-1))}</b>
            </span>
          ))}
          <span class="dim">{unit}</span>
        </span>
      </figcaption>
      <div ref={container} />
    </figure>
  )
}

function optionsFor(unit: string, curves: readonly Curve[], width: number): UPlot.Options {
  const axis = { stroke: axisColour, grid: { stroke: gridColour, width: 1 }, ticks: { show: false }, font: '11px system-ui' }
  return {
    width,
    height,
    legend: { show: false },
    cursor: { y: false },
    scales: { y: { range: (_plot, _lowest, highest) => [0, Math.max(highest * 1.1, unit === 'ms' ? 2 : 10)] } },
    axes: [
      { ...axis, values: '{HH}:{mm}:{ss}', space: 80, size: 26 },
      { ...axis, size: 44 },
    ],
    series: [
      {},
      ...curves.map(({ label }, index) => ({
        label,
        stroke: colours[index % colours.length] ?? axisColour,
        width: 1.5,
        points: { show: false },
      })),
    ],
  }
}

function format(value: number | undefined): string {
  if (value === undefined) return '–'
  return value < 10 && !Number.isInteger(value) ? value.toFixed(1) : String(Math.round(value))
}
