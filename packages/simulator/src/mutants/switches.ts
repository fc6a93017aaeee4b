/**
 * A switch is a comment that gives a name to the expression after it, like a failpoint of etcd's gofail. A planted
 * fault replaces that expression at the moment when the module is loaded. docs/planted-faults.md describes the syntax.
 */
import { parseSync, type Node } from 'oxc-parser'
import type { Change } from './planted-fault.ts'

export class SwitchError extends Error {
  readonly code = 'switch_does_not_fit'
  override readonly name = 'SwitchError'
}

/** Captures the name of a switch, and the white space and comments between the switch and its code. */
const switchPattern = /\/[/*] @fault ([a-z0-9-]+)(?: \*\/)?(?=((?:\s|\/\/.*|\/\*.*?\*\/)*))/g
const decoratorsImport = `\nimport * as decorators from '${new URL('decorators.ts', import.meta.url).href}'\n`

/** Returns the switches in a source text. `offset` is the position of the code that follows the comment. */
export function switchesIn(text: string): { readonly name: string; readonly offset: number }[] {
  return [...text.matchAll(switchPattern)].map(({ 0: comment, 1: name = '', 2: gap = '', index }) => ({
    name,
    offset: index + comment.length + gap.length,
  }))
}

/**
 * Applies a change to a source text. Returns undefined if the text does not contain the change's switch. Throws a
 * SwitchError if the replacement does not fit the marked expression.
 */
export function changedText(text: string, { switchName, replacement, form }: Change): string | undefined {
  const found = switchesIn(text).find(({ name }) => name === switchName)
  if (found === undefined) return undefined
  const marked = outermostAt(parseSync('module.ts', text).program.body, found.offset)
  const expression = marked && expressionOf(marked)
  if (marked === undefined || expression === undefined) throw new SwitchError(`the switch ${switchName} is not followed by an expression`)
  const actualForm = formOf(expression)
  if (form !== undefined && form !== actualForm)
    throw new SwitchError(
      `the expression at the switch ${switchName} now has the form ${actualForm}, but its fault was written for ${form}`,
    )
  const parts = partsOf(expression)
  // The first alternative in the pattern skips string literals, because SQL in a string may have its own placeholders,
  // such as $1.
  const filled = replacement.replaceAll(/'[^']*'|\$\w*/g, (word) => {
    if (word.startsWith("'")) return word
    const part = parts.get(word)
    if (part === undefined) throw new SwitchError(`the expression at the switch ${switchName} has no ${word}`)
    if (form === undefined && /\d/.test(word))
      throw new SwitchError(`a fault uses ${word}, so its line has to begin with "switch ${switchName}: ${actualForm} becomes"`)
    return `(${text.slice(part.start, part.end)})`
  })
  const imports = /\bdecorators\./.test(replacement) && !text.includes(decoratorsImport) ? decoratorsImport : ''
  return `${text.slice(0, expression.start)}${prefixOf(marked, text)}(${filled})${text.slice(expression.end)}${imports}`
}

/** Returns the largest AST node that begins at `offset`. */
function outermostAt(values: readonly unknown[], offset: number): Node | undefined {
  const node = values
    .flat()
    .filter(isNode)
    .find(({ start, end }) => start <= offset && offset < end)
  return node === undefined || node.start === offset ? node : outermostAt(Object.values(node), offset)
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value
}

/** Given the AST node that follows a switch, returns the expression that the switch marks. */
function expressionOf(node: Node): Node | undefined {
  if (node.type === 'IfStatement' || node.type === 'WhileStatement' || node.type === 'ForStatement') return node.test ?? undefined
  if (node.type === 'ForOfStatement') return node.right
  if (node.type === 'ExpressionStatement') return node.expression
  if (node.type === 'ReturnStatement' || node.type === 'SpreadElement') return node.argument ?? undefined
  if (node.type === 'ExportNamedDeclaration') return node.declaration === null ? undefined : expressionOf(node.declaration)
  if (node.type === 'VariableDeclaration') return node.declarations[0]?.init ?? undefined
  if (node.type === 'Property' || node.type === 'PropertyDefinition') return node.value ?? undefined
  if (node.type === 'LogicalExpression') return expressionOf(node.left)
  if (node.type === 'ConditionalExpression') return expressionOf(node.test)
  return /Statement$|Declaration$|Definition$/.test(node.type) ? undefined : node
}

/** Returns the code that has to precede the replacement, so that the result is still valid. */
function prefixOf(marked: Node, text: string): string {
  if (marked.type === 'Property' && marked.shorthand) return `${text.slice(marked.start, marked.end)}: `
  // Our source has no semicolons, so a statement that begins with a parenthesis would continue the previous line.
  return marked.type === 'ExpressionStatement' ? 'void ' : ''
}

/** Returns the parts of an expression, keyed by the placeholders that a replacement can use. */
function partsOf(expression: Node): Map<string, Node> {
  const inner = unwrapped(expression)
  const parts = new Map([['$', expression], ...operandsOf(inner).map((operand, at) => [`$${at + 1}`, operand] as const)])
  if (inner.type === 'CallExpression') parts.set('$callee', inner.callee)
  const member = inner.type === 'CallExpression' ? inner.callee : inner
  if (member.type === 'MemberExpression') parts.set('$receiver', member.object)
  return parts
}

/** Removes `!`, `await` and parentheses from around an expression. */
function unwrapped(node: Node): Node {
  if (node.type === 'AwaitExpression' || (node.type === 'UnaryExpression' && node.operator === '!')) return unwrapped(node.argument)
  return node.type === 'ParenthesizedExpression' ? unwrapped(node.expression) : node
}

function operandsOf(node: Node): Node[] {
  if (node.type === 'CallExpression') return node.arguments.map((one) => (one.type === 'SpreadElement' ? one.argument : one))
  if (node.type === 'ConditionalExpression') return [node.test, node.consequent, node.alternate]
  if (node.type === 'BinaryExpression' || node.type === 'AssignmentExpression') return [node.left, node.right]
  if (node.type !== 'LogicalExpression') return []
  const isChain = node.left.type === 'LogicalExpression' && node.left.operator === node.operator
  return [...(isChain ? operandsOf(node.left) : [node.left]), node.right]
}

/** Returns the expression with placeholders instead of its operands, such as `$1 < $2`. */
function formOf(node: Node): string {
  const operands = operandsOf(node).map((_, at) => `$${at + 1}`)
  if (node.type === 'UnaryExpression' && node.operator === '!') return `!(${formOf(node.argument)})`
  if (node.type === 'AwaitExpression') return formOf(node.argument)
  if (node.type === 'ParenthesizedExpression') return formOf(node.expression)
  if (node.type === 'CallExpression') return `$callee(${operands.join(', ')})`
  if (node.type === 'ConditionalExpression') return '$1 ? $2 : $3'
  return 'operator' in node && operands.length > 0 ? operands.join(` ${node.operator} `) : '$'
}
