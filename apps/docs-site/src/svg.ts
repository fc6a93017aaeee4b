/** The colours and fonts of all pictures. Each picture has its own background, so it is readable on any page. */
const style = `
  text { font: 13px system-ui, sans-serif; fill: #3c3c43; }
  .title { font-weight: 600; }
  .quiet { fill: #67676c; }
  .terminal { font: 12.5px ui-monospace, Menlo, Consolas, monospace; white-space: pre; }
  .important { font-weight: 600; fill: #3451b2; }
  .background { fill: #f6f6f7; }
  .own { fill: #3451b2; }
  .other { fill: #a5a9b8; }
  @media (prefers-color-scheme: dark) {
    text { fill: #dfdfd6; }
    .quiet { fill: #98989f; }
    .important { fill: #a8b1ff; }
    .background { fill: #202127; }
    .own { fill: #a8b1ff; }
    .other { fill: #6a6d7c; }
  }`

export interface Text {
  readonly x: number
  readonly y: number
  readonly text: string
  readonly kind?: 'title' | 'quiet' | 'terminal' | 'terminal important'
  readonly isAtEnd?: boolean
}

/** `title` describes the picture for people who cannot see it. */
export function svg(width: number, height: number, title: string, content: readonly string[]): string {
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img">`,
    `<title>${escape(title)}</title>`,
    `<style>${style}\n</style>`,
    `<rect class="background" width="${width}" height="${height}" rx="10"/>`,
    ...content,
    '</svg>\n',
  ].join('\n')
}

export function svgText({ x, y, text, kind, isAtEnd = false }: Text): string {
  return `<text x="${x}" y="${y}"${kind ? ` class="${kind}"` : ''}${isAtEnd ? ' text-anchor="end"' : ''}>${escape(text)}</text>`
}

function escape(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
}
