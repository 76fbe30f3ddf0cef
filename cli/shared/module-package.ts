import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { CouldNotRun } from './failure.ts'
import { moduleKeyword } from './module-roots.ts'

/** What the packages of a folder are for, as npm reads it. */
interface Manifest {
  readonly [field: string]: unknown
  readonly keywords?: readonly string[]
  readonly files?: readonly string[]
  readonly scripts?: { readonly [name: string]: string }
  readonly dependencies?: { readonly [name: string]: string }
  readonly devDependencies?: { readonly [name: string]: string }
}

/** What decks need: the Slidev of Peerlab's own ones, and its usual theme. */
export const forDecks = { '@slidev/cli': '^53.0.0', '@slidev/theme-default': '^0.25.0' } as const

/**
 * Makes a folder a package with modules, which `npm pack` packs and others install. Entries that are there stay as they are, but
 * for Peerlab itself: whoever installs the package has one already.
 */
export function writeModulePackage(folder: string, name: string): void {
  const path = join(folder, 'package.json')
  const there = existsSync(path) ? readManifest(path) : {}
  const { dependencies = {}, devDependencies, keywords = [], files = [], scripts = {}, ...others } = there
  const { peerlab, ...needed } = dependencies
  const ofModule = (part: string): string => `${part}/${name}`
  const manifest = {
    name,
    version: '0.1.0',
    type: 'module',
    ...others,
    // What others install is proven to work.
    scripts: { ...scripts, prepack: [scripts['prepack'], `peerlab course check ${name}`].filter(Boolean).join(' && ') },
    // Labs of Peerlab may be beside one's own.
    files: [
      ...new Set([
        ...files,
        'protocols',
        'scenarios',
        ...['labs', 'slides', 'solutions'].map(ofModule),
        '!**/node_modules',
      ]),
    ],
    keywords: [...new Set([...keywords, moduleKeyword])],
    ...(Object.keys(needed).length > 0 && { dependencies: needed }),
    devDependencies: { ...forDecks, ...(peerlab !== undefined && { peerlab }), ...devDependencies },
  }
  writeFileSync(path, `${JSON.stringify(manifest, null, 2)}\n`)
}

function readManifest(path: string): Manifest {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as Manifest
  } catch (error) {
    throw new CouldNotRun(`${path} cannot be read: ${(error as Error).message}`, 'Repair it, and try again.', error)
  }
}
