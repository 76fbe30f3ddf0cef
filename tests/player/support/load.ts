/**
 * Loads a file of the slides without Vite. Many of them keep state, or import what only a build has: `#slidev/slides`,
 * `?worker`, a style sheet. Node's hooks below touch only the copies that are made here.
 */
import { readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { transform } from 'sucrase'

/** What a file gets instead of an import, by the text of that import. `import.meta` adds to its namesake. */
export type StandIns = { readonly [specifier: string]: object }

interface Copy {
  readonly code: string
  readonly standIns: StandIns
}

/** The modules that the hooks make read this. */
export const copies: Copy[] = []
const compiled = new Map<string, string>()

/**
 * A new copy of a file, as a new page has it. Its other imports are the ones that all tests share.
 *
 * @param path from `slides/` on
 * @param toTypeScript for a file in a different language
 */
export async function load<Exports>(
  path: string,
  standIns: StandIns = {},
  toTypeScript = (text: string): string => text,
): Promise<Exports> {
  const url = new URL(`../../../slides/${path}`, import.meta.url)
  if (!compiled.has(path)) compiled.set(path, withoutTypes(toTypeScript(readFileSync(url, 'utf8'))))
  const number = copies.push({ code: compiled.get(path)!, standIns }) - 1
  return (await import(`${url.href}?copy=${number}`)) as Exports
}

/** Vite's `import.meta.glob` for these modules, by their paths. */
export function globOf(modules: { readonly [path: string]: { readonly [name: string]: unknown } }): StandIns {
  const glob = (pattern: string, options: { readonly import: string; readonly eager?: boolean }): object => {
    const [before, after] = pattern.split('*') as [string, string]
    const found = Object.entries(modules).filter(([path]) => path.startsWith(before) && path.endsWith(after))
    return Object.fromEntries(
      found.map(([path, { [options.import]: value }]) => [path, options.eager ? value : async () => value]),
    )
  }
  return { 'import.meta': { glob } }
}

/** Lines stay where they are, for stacks. */
function withoutTypes(text: string): string {
  return transform(text, { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true }).code
}

registerHooks({
  resolve(specifier, context, next) {
    const [, number] = /\?copy=(\d+)$/.exec(context.parentURL ?? '') ?? []
    if (number === undefined || !Object.hasOwn(copies[Number(number)]!.standIns, specifier))
      return next(specifier, context)
    return { url: `stand-in:${encodeURIComponent(specifier)}?of=${number}`, shortCircuit: true }
  },
  load(url, context, next) {
    const [, name, number] = /^stand-in:(.+)\?of=(\d+)$/.exec(url) ?? /()\?copy=(\d+)$/.exec(url) ?? []
    if (number === undefined) return next(url, context)
    const { code, standIns } = copies[Number(number)]!
    const specifier = decodeURIComponent(name!) || 'import.meta'
    const head = `import { copies as $copies } from ${JSON.stringify(import.meta.url)};`
    const own = `$copies[${number}].standIns[${JSON.stringify(specifier)}]`
    const exports = Object.keys(standIns[specifier] ?? {}).map(
      (each, i) => `const $${i} = ${own}.${each}; export { $${i} as ${each} };`,
    )
    const body = name === '' ? `Object.assign(import.meta, ${own});${code}` : exports.join('')
    return { format: 'module', source: head + body, shortCircuit: true }
  },
})
