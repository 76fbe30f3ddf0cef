import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { entriesIn } from '../../shared/list-files.ts'
import { findContents } from '../../course/modules/find-modules.ts'
import { moduleLists } from '../../course/modules/module-lists.ts'

/** An index file that lists a directory's modules, which we need because browsers can't list directories. */
interface IndexFile {
  readonly file: string
  readonly folder: string
  /** Matches the files that belong in the index, and captures the exported name. */
  readonly entry: RegExp
  /** Returns the index with an entry added. */
  readonly add: (text: string, entry: Entry) => string
}

interface Entry {
  /** Relative to the directory, such as `hello.ts` or `05-eclipse/sybil/index.ts`. */
  readonly path: string
  readonly name: string
}

const importStatement = ({ path, name }: Entry): string => `import { ${name} } from './${path}'\n`

const indexFiles: readonly IndexFile[] = [
  {
    file: 'engine/protocols/index.ts',
    folder: 'engine/protocols',
    entry: /^export class (\w+).* implements Protocol\b/m,
    add: (text, { path }) => `${text}export * from './${path}'\n`,
  },
  {
    file: 'engine/scenarios/registry.ts',
    folder: 'engine/scenarios',
    entry: /^export const (\w+) = defineScenario\(\{/m,
    add: (text, entry) => `${importStatement(entry)}${text.replace('\n]\n', `\n  ${entry.name},\n]\n`)}`,
  },
]

/**
 * Compares a clone's lists of protocols, scenarios, and modules with its directories, without writing anything. Returns
 * the correct text of each outdated list, by its path from the root.
 */
export function findOutdatedLists(root: string): ReadonlyMap<string, string> {
  const lists = new Map(builtInModuleLists(root))
  for (const index of indexFiles) {
    const text = readList(root, index.file)
    if (text !== undefined) lists.set(index.file, addMissingEntries(root, index, text))
  }
  return new Map([...lists].filter(([file, text]) => text !== readList(root, file)))
}

function builtInModuleLists(root: string): ReadonlyMap<string, string> {
  if (!existsSync(join(root, 'slides', 'course.md'))) return new Map() // An exported autograder has no slides.
  const modules = findContents([root]).modules.filter(({ isBuiltIn }) => isBuiltIn)
  return moduleLists(root, { modules, scenarios: [] })
}

function addMissingEntries(root: string, index: IndexFile, text: string): string {
  const folder = join(root, index.folder)
  // This runs on every start, so we only read the files that aren't listed yet.
  const unlisted = listSourceFiles(folder).filter((path) => !text.includes(`./${path.replace('index.ts', '')}`))
  const missing = unlisted.flatMap((path) => readEntry(folder, path, index.entry) ?? [])
  return missing.reduce(index.add, text)
}

function readList(root: string, file: string): string | undefined {
  const path = join(root, file)
  return existsSync(path) ? readFileSync(path, 'utf8').replaceAll('\r\n', '\n') : undefined
}

/** Lists a directory's TypeScript files, plus the `index.ts` of each subdirectory. Recurses into `NN-topic/`. */
function listSourceFiles(folder: string): readonly string[] {
  return entriesIn(folder)
    .flatMap((entry) => {
      if (!entry.isDirectory()) return entry.name
      const files = /^\d+-/.test(entry.name) ? listSourceFiles(join(folder, entry.name)) : ['index.ts']
      return files.map((file) => `${entry.name}/${file}`)
    })
    .filter((name) => name.endsWith('.ts'))
    .sort()
}

function readEntry(folder: string, path: string, entry: RegExp): Entry | undefined {
  const file = join(folder, path)
  const name = existsSync(file) ? entry.exec(readFileSync(file, 'utf8'))?.[1] : undefined
  return name === undefined ? undefined : { path, name }
}
