import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'

interface EngineManifest {
  readonly version: string
  readonly license?: string
  readonly exports: { readonly [path: string]: string }
}

/**
 * Lets files beside an installed Peerlab import `@peerlab/engine`, in Node and in an editor: npm keeps the packages of a package
 * to itself. npm also removes what it did not install, so every command looks whether it is there.
 *
 * @param root the folder of the installed package
 */
export function linkEngine(root: string): void {
  const packages = dirname(root)
  const folder = join(packages, '@peerlab', 'engine')
  if (basename(packages) !== 'node_modules') return
  const { version, exports } = readManifest(join(root, 'engine'))
  if (existsSync(folder) && !isOlderLink(folder, exports)) return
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
    // Somebody else has installed it for all: the command itself finds the engine in any case.
  }
}

/** An earlier Peerlab has made it, without an entry that there is now. An engine that somebody has installed stays. */
function isOlderLink(folder: string, exports: EngineManifest['exports']): boolean {
  if (!existsSync(join(folder, 'package.json'))) return true // it was stopped in the middle
  const { license, exports: linked } = readManifest(folder)
  return license === undefined && Object.keys(exports).some((path) => !(path in linked))
}

const readManifest = (folder: string): EngineManifest =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as EngineManifest
