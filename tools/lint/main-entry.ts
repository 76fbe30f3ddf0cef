/**
 * Who imports what from the engine's main entry. It still has the names that have moved to an entry of their own, for programs
 * from before; our own code takes them from where they are now.
 */
import { readFileSync } from 'node:fs'
import type { Node, Rule } from './rule.ts'

const read = (file: string): string => readFileSync(new URL(`../../engine/${file}`, import.meta.url), 'utf8')
const withoutComments = (text: string): string => text.replace(/\/\*[^]*?\*\//g, '')
const entry = withoutComments(read('index.ts'))
const wholeFiles = Array.from(entry.matchAll(/export \* from '\.\/(layers\/.+?)'/g), ([, file]) => read(file!))

/** What the main entry has for good. */
const own = new Set([
  ...Array.from(entry.matchAll(/export (?:type )?\{([^}]*)\}/g), ([, list]) =>
    list!.match(/\w+(?=\s*(?:,|$))/g),
  ).flat(),
  ...wholeFiles.flatMap((text) =>
    Array.from(
      text.matchAll(/^export (?:abstract )?(?:class|const|function\*?|interface|type) (\w+)/gm),
      ([, name]) => name,
    ),
  ),
])

/** The new places of values. Types have moved with them. */
const moved = new Map(
  Array.from(
    read('released-names.ts').matchAll(/@deprecated Import it from '(.+?)'\. \*\/ (\w+)/g),
    ([, place, name]) => [name, place],
  ),
)
const places = [...new Set(moved.values())]

/** What to do about a name that somebody imports from the main entry; undefined = nothing. */
function complaintAbout(name: string): string | undefined {
  if (own.has(name)) return undefined
  const place = moved.get(name)
  return `Import ${name} from ${place === undefined ? places.map((each) => `'${each}'`).join(' or ') : `'${place}'`}.`
}

export const mainEntry: Rule = {
  meta: { type: 'problem', schema: [], docs: { description: 'moved names are imported from their new entry' } },
  create(context) {
    const check = (node: Node, name: string): void => {
      const message = complaintAbout(name)
      if (message !== undefined) context.report({ node, message })
    }
    return {
      ImportDeclaration({ source, specifiers }) {
        if (source.value !== '@peerlab/engine') return
        for (const each of specifiers) if (each.type === 'ImportSpecifier') check(each, nameOf(each.imported))
      },
      ExportNamedDeclaration({ source, specifiers }) {
        if (source?.value === '@peerlab/engine') for (const each of specifiers) check(each, nameOf(each.local))
      },
    }
  },
}

const nameOf = (node: { readonly name: string } | { readonly value: string }): string =>
  'name' in node ? node.name : node.value
