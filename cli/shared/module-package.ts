import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { npmJunkRule } from '../../shared/junk-files.ts'
import { fileKinds } from '../../shared/file-limits.ts'
import { readText } from '../../shared/read-text.ts'
import { ExecutionError } from './failure.ts'
import { moduleKeyword } from './module-roots.ts'

/** The fields of package.json that we modify. */
interface Manifest {
  readonly [field: string]: unknown
  readonly keywords?: readonly string[]
  readonly files?: readonly string[]
  readonly scripts?: { readonly [name: string]: string }
  readonly dependencies?: { readonly [name: string]: string }
  readonly devDependencies?: { readonly [name: string]: string }
}

/** The packages that building a module needs. The version is exact, because our theme patches Slidev's client. */
export const deckDependencies = { '@slidev/cli': '53.5.1' } as const

/**
 * Creates or extends package.json so that the module can be published with `npm pack`. Existing entries are kept,
 * except that Peerlab becomes a dev dependency, since anyone who installs the module already has Peerlab.
 */
export function writeModulePackage(folder: string, name: string): void {
  const path = join(folder, 'package.json')
  const existing = existsSync(path) ? readManifest(path) : {}
  const { dependencies = {}, devDependencies, keywords = [], files = [], scripts = {}, ...others } = existing
  const { peerlab, ...otherDependencies } = dependencies
  const modulePath = (part: string): string => `${part}/${name}`
  const manifest = {
    name,
    version: '0.1.0',
    type: 'module',
    ...others,
    // Validate the lab before it's published.
    scripts: { ...scripts, prepack: [scripts['prepack'], `peerlab module check ${name}`].filter(Boolean).join(' && ') },
    // List only this module's directories, because the workspace may also contain Peerlab's own labs.
    files: [
      ...new Set([
        ...files.filter((entry) => entry !== npmJunkRule),
        'protocols',
        'scenarios',
        ...['labs', 'slides', 'solutions'].map(modulePath),
        '!**/node_modules',
        npmJunkRule,
      ]),
    ],
    keywords: [...new Set([...keywords, moduleKeyword])],
    ...(Object.keys(otherDependencies).length > 0 && { dependencies: otherDependencies }),
    devDependencies: { ...deckDependencies, ...(peerlab !== undefined && { peerlab }), ...devDependencies },
  }
  writeFileSync(path, `${JSON.stringify(manifest, null, 2)}\n`)
}

function readManifest(path: string): Manifest {
  try {
    return JSON.parse(readText(path, fileKinds.manifest)) as Manifest
  } catch (error) {
    throw new ExecutionError(`Can't read ${path}: ${(error as Error).message}`, 'Fix the file and try again.', error)
  }
}
