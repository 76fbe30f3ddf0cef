import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parse } from '@babel/parser'
import MarkdownIt from 'markdown-it'
import { starterNames, type Manifest } from '../../../course/labs/manifest.ts'
import { findStarter } from '../../../course/labs/starter.ts'
import { readMarkdown } from '../../../course/labs/text/lab-documents.ts'

type Statement = ReturnType<typeof parse>['program']['body'][number]
type SourceNode = Pick<Statement, 'start' | 'end' | 'leadingComments'>

interface Export {
  readonly source: string
  readonly statement: Extract<Statement, { type: 'ExportNamedDeclaration' }>
}

const name = 'virtual:host-api'
const root = join(import.meta.dirname, '..', '..', '..')
const markdown = new MarkdownIt({ html: false })
const { escapeHtml } = markdown.utils

/** Every lab's reference starts with these interfaces. */
const hostSections = new Map([
  ['Host', { title: 'The host', prefix: 'host.' }],
  ['Protocol', { title: 'Your handlers', prefix: '' }],
  ['Storage', { title: 'Storage', prefix: 'host.storage.' }],
  ['Random', { title: 'Randomness', prefix: 'host.random.' }],
])

/** Generates the API reference from the engine's declarations, so that the reference always matches the code. */
export function hostApiPlugin() {
  return {
    name: 'peerlab:host-api',
    resolveId: (id: string) => (id === name ? `\0${name}` : undefined),
    load: (id: string) => (id === `\0${name}` ? `export default ${JSON.stringify(buildReference())}` : undefined),
  }
}

function buildReference() {
  const library = readExports(join(root, 'engine', 'lab.ts'))
  const withCapstone = new Map([...library, ...readExports(join(root, 'engine', 'capstone.ts'))])
  const host = [...hostSections].map(([type, { title, prefix }]) => {
    const found = library.get(type)!
    return `<h2>${title}</h2><p>${renderDocs(found.statement)}</p><dl>${renderMembers(found, prefix)}</dl>`
  })
  const labs = readdirSync(join(root, 'labs')).filter((lab) => existsSync(join(root, 'labs', lab, 'manifest.json')))
  const uses = labs.map((lab) => {
    const code = readLabCode(lab)
    const names = [...(code.includes('@peerlab/engine/capstone') ? withCapstone : library).keys()]
    return [lab, names.filter((each) => !hostSections.has(each) && isUsed(each, code))] as const
  })
  const entries = uses.flatMap(([, names]) => names).map((each) => [each, renderEntry(each, withCapstone.get(each)!)])
  return { host: host.join(''), entries: Object.fromEntries(entries) as object, uses: Object.fromEntries(uses) }
}

/** Returns the starter and the solution, and the code in the lab's text, hints, and answers. */
function readLabCode(lab: string): string {
  const manifest = JSON.parse(readFileSync(join(root, 'labs', lab, 'manifest.json'), 'utf8')) as Manifest
  const read = (dir: string, file: string): string => readMarkdown(join(root, dir, lab, file)) ?? ''
  const text = ['README.md', 'tasks.md'].map((file) => read('labs', file)).join('\n')
  const sources = starterNames(manifest).flatMap((file) => [findStarter(root, manifest, file), read('solutions', file)])
  return [...sources, ...(text.match(/```[^]*?```|`[^`]+`/g) ?? [])].join('\n').replaceAll(/\/\*[^]*?\*\/|\/\/.*/g, '')
}

/** A plain word, such as `address`, is usually a variable, unless the code imports or calls it. */
function isUsed(exported: string, code: string): boolean {
  const context = /^[a-z]+$/.test(exported) ? String.raw`(?=\(|[\w\s,]*\} from )` : ''
  return new RegExp(String.raw`(?<![\w.#])${exported}\b${context}`).test(code)
}

/** Follows re-exports to each name's declaration. */
function readExports(path: string): Map<string, Export> {
  const source = readFileSync(path, 'utf8')
  const { body } = parse(source, { sourceType: 'module', plugins: ['typescript'] }).program
  const follow = ({ value }: { readonly value: string }) => readExports(join(dirname(path), value))
  const pairs = body.flatMap((statement): (readonly [string, Export])[] => {
    if (statement.type === 'ExportAllDeclaration') return [...follow(statement.source)]
    if (statement.type !== 'ExportNamedDeclaration') return []
    const { declaration, specifiers } = statement
    const textOf = ({ start, end }: SourceNode): string => source.slice(start!, end!)
    if (declaration) return [[/^\w+\*? (\w+)/.exec(textOf(declaration))![1]!, { source, statement }]]
    const names = specifiers.map(({ exported }) => textOf(exported))
    return statement.source?.value.startsWith('.')
      ? [...follow(statement.source)].filter(([each]) => names.includes(each))
      : []
  })
  return new Map(pairs)
}

function renderEntry(exported: string, found: Export): string {
  const { source, statement } = found
  const declaration = statement.declaration!
  const text = source.slice(declaration.start!, declaration.end!)
  if (declaration.type === 'FunctionDeclaration')
    return renderItem(source.slice(declaration.id!.start!, declaration.body.start!), renderDocs(statement))
  if (declaration.type === 'ClassDeclaration') {
    const [, parameters] = /^ {2}constructor(\([^]*?\)) \{/m.exec(text) ?? []
    return (
      renderItem(parameters ? `new ${exported}${parameters}` : exported, renderDocs(statement)) +
      renderMembers(found, `${exported}.`)
    )
  }
  const isType = declaration.type !== 'VariableDeclaration'
  return renderItem(exported, renderDocs(statement) + (isType ? `<pre><code>${escapeHtml(text)}</code></pre>` : ''))
}

/** Leaves out a class's members that have no doc comment, such as the handlers that `Protocol` describes. */
function renderMembers({ source, statement: { declaration } }: Export, prefix: string): string {
  if (declaration?.type !== 'TSInterfaceDeclaration' && declaration?.type !== 'ClassDeclaration') return ''
  const items = declaration.body.body.map((member) => {
    const body = member.type === 'ClassMethod' ? member.body : member.type === 'ClassProperty' ? member.value : null
    const signature = source
      .slice(member.start!, body?.start ?? member.end!)
      .replace(/^readonly |^get (\w+)\(\)| = $/g, '$1')
    const isShown =
      declaration.type !== 'ClassDeclaration' || (member.leadingComments && /^(?!constructor)\w/.test(signature))
    return isShown ? renderItem(prefix + signature, renderDocs(member)) : ''
  })
  return items.join('')
}

function renderItem(signature: string, html: string): string {
  return `<dt><code>${escapeHtml(signature.trim())}</code></dt><dd>${html}</dd>`
}

function renderDocs(node: SourceNode): string {
  const text = (node.leadingComments?.at(-1)?.value ?? '').replaceAll(/^\s*\*/gm, '')
  return markdown.renderInline(
    text
      .replaceAll(/\{@link (\S+)\}/g, '`$1`')
      .replaceAll(/@param (\w+)/g, '`$1`:')
      .replaceAll('@throws', 'Throws')
      .trim(),
  )
}
