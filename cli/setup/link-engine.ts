import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'

interface EngineManifest {
  readonly version: string
  readonly license?: string
  readonly exports: { readonly [path: string]: string }
}

/**
 * Creates a shim package so that the user's files can import `@peerlab/engine`, both in Node and in an editor. The real
 * engine is nested inside the installed Peerlab, where they can't resolve it. npm prunes the shim, so every command
 * calls this.
 *
 * @param root the directory of the installed package
 */
export function linkEngine(root: string): void {
  const packages = dirname(root)
  const folder = join(packages, '@peerlab', 'engine')
  if (basename(packages) !== 'node_modules') return
  const { version, exports } = readManifest(join(root, 'engine'))
  if (existsSync(folder) && !isOutdatedShim(folder, exports)) return
  const entries = Object.entries(exports).map(([path, source]) => {
    const name = path === '.' ? 'index' : path.slice(2)
    const file = source.replace(/^\.\/|\.ts$/g, '')
    const from = `../../${basename(root)}`
    return {
      files: {
        [`${name}.js`]: `export * from '${from}/stage/dist/engine/${file}.js'\n`,
        [`${name}.d.ts`]: `export * from '${from}/engine/${file}.js'\n`,
      },
      exported: [path, { types: `./${name}.d.ts`, default: `./${name}.js` }] as const,
    }
  })
  const manifest = {
    name: '@peerlab/engine',
    version,
    type: 'module',
    exports: Object.fromEntries(entries.map(({ exported }) => exported)),
  }
  try {
    mkdirSync(folder, { recursive: true })
    for (const { files } of entries)
      for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
    writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest, null, 2))
  } catch {
    // A shared installation may be read-only. The CLI itself can resolve the engine without the shim.
  }
}

/** Whether this is our shim, and an update has since added an entry point. A real engine package is never replaced. */
function isOutdatedShim(folder: string, exports: EngineManifest['exports']): boolean {
  if (!existsSync(join(folder, 'package.json'))) return true // an earlier run was interrupted
  const { license, exports: linked } = readManifest(folder)
  return license === undefined && Object.keys(exports).some((path) => !(path in linked))
}

const readManifest = (folder: string): EngineManifest =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as EngineManifest
