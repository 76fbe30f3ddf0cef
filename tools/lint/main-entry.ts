/**
 * The engine's main entry point still re-exports names that moved to other entry points, for backward compatibility.
 * This rule makes our own code import them from their current location.
 */
import { readFileSync } from 'node:fs'
import type { Node, Rule } from './rule.ts'

const read = (file: string): string => readFileSync(new URL(`../../engine/${file}`, import.meta.url), 'utf8')
const withoutComments = (text: string): string => text.replace(/\/\*[^]*?\*\//g, '')
const entry = withoutComments(read('index.ts'))
const reExportedSources = Array.from(entry.matchAll(/export \* from '\.\/(layers\/.+?)'/g), ([, file]) => read(file!))

/** Names that belong in the main entry point. */
const mainExports = new Set([
  ...Array.from(entry.matchAll(/export (?:type )?\{([^}]*)\}/g), ([, list]) =>
    list!.match(/\w+(?=\s*(?:,|$))/g),
  ).flat(),
  ...reExportedSources.flatMap((text) =>
    Array.from(
      text.matchAll(/^export (?:abstract )?(?:class|const|function\*?|interface|type) (\w+)/gm),
      ([, name]) => name,
    ),
  ),
])

/** Maps each moved value to its new entry point. Related types moved along with the values. */
const moved = new Map(
  Array.from(
    read('compat/main.ts').matchAll(/@deprecated Import it from '(.+?)'\. \*\/ (\w+)/g),
    ([, entryPoint, name]) => [name, entryPoint],
  ),
)
const entryPoints = [...new Set(moved.values())]

/** Returns the lint message for importing a name from the main entry point, or `undefined` if it belongs there. */
function checkName(name: string): string | undefined {
  if (mainExports.has(name)) return undefined
  const entryPoint = moved.get(name)
  return `Import ${name} from ${entryPoint === undefined ? entryPoints.map((each) => `'${each}'`).join(' or ') : `'${entryPoint}'`}.`
}

export const mainEntry: Rule = {
  meta: {
    type: 'problem',
    schema: [],
    docs: { description: 'require moved names to be imported from their new entry point' },
  },
  create(context) {
    const check = (node: Node, name: string): void => {
      const message = checkName(name)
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
