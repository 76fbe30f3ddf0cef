import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import type { Plugin } from 'vite'

/** Where one of an entry point's exports is defined, and its name there. */
interface Origin {
  readonly file: string
  readonly name: string
}

const entryImport = /(?<=^[ \t]*|;)import\s*(?:\{([\w\s,$]*)\}\s*from\s*)?['"]@peerlab\/ui\/(\w+)['"];?/gm
const reExport = /^export \{([^}]*)\} from '(.+)'/gm

/**
 * Resolves `@peerlab/ui/…`, and compiles each named import to an import of the file that defines the name. Otherwise, a
 * page that uses one component would load the styles of all of them, and the dev server would load their code as well.
 *
 * @param uiDir the location of Peerlab's `ui/` directory
 */
export function entryPointsPlugin(uiDir: string = join(import.meta.dirname, '..')): Plugin {
  function findEntry(name: string): string | undefined {
    const file = join(uiDir, 'public', `${name}.ts`)
    return existsSync(file) ? file : undefined
  }

  return {
    name: 'peerlab:entry-points',
    // By now, components and slides are plain JavaScript, without type imports.
    enforce: 'post',
    config: () => ({ optimizeDeps: { exclude: ['@peerlab/ui'] } }),
    resolveId: {
      filter: { id: /^@peerlab\/ui\// },
      handler: (id) => findEntry(id.slice('@peerlab/ui/'.length)),
    },
    transform: {
      filter: { code: '@peerlab/ui/' },
      handler(source, id) {
        const code = source.replace(entryImport, (statement, names: string | undefined, entryName: string) => {
          const entry = findEntry(entryName)
          const imports = entry && writeDirectImports(names ?? '', readOrigins(entry), id.replace(/\?.*/, ''))
          // The bundler reports unknown names. Keeping the line breaks keeps the source map valid.
          return imports === undefined ? statement : imports + statement.replace(/[^\n]/g, '')
        })
        return { code, map: null }
      },
    },
  }
}

/** Returns undefined if the entry point doesn't export one of the names. */
function writeDirectImports(names: string, origins: ReadonlyMap<string, Origin>, importer: string): string | undefined {
  let imports = ''
  for (const { name, alias } of parseNames(names)) {
    const origin = origins.get(name)
    if (origin === undefined) return undefined
    // The apps replace some files with aliases, which match only relative paths.
    const path = `./${relative(dirname(importer), origin.file).replaceAll('\\', '/')}`
    imports += `import { ${origin.name} as ${alias} } from ${JSON.stringify(path)};`
  }
  return imports
}

function readOrigins(entry: string): ReadonlyMap<string, Origin> {
  const origins = new Map<string, Origin>()
  for (const [, names, path] of readFileSync(entry, 'utf8').matchAll(reExport)) {
    const file = join(dirname(entry), path!)
    for (const { name, alias } of parseNames(names!)) origins.set(alias, { file, name })
  }
  return origins
}

/** Parses a list such as `a, b as c, type D`, and leaves out the types. */
function parseNames(list: string): readonly { readonly name: string; readonly alias: string }[] {
  return list.split(',').flatMap((item) => {
    const [, name, alias] = /^(\S+)(?:\s+as\s+(\S+))?$/.exec(item.trim()) ?? []
    return name === undefined ? [] : { name, alias: alias ?? name }
  })
}
