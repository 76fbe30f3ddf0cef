import { existsSync } from 'node:fs'
import type { Manifest } from '../../../course/labs/manifest.ts'
import { readText } from '../../../shared/read-text.ts'
import { CouldNotRun } from '../../shared/failure.ts'
import { isInstalled } from '../../shared/project.ts'
import { labsFolder, manifestFiles } from './lab-folders.ts'

export { maxPoints, starterNames, type Manifest, type ManifestTask } from '../../../course/labs/manifest.ts'

export class UnknownLab extends RangeError {
  override readonly name = 'UnknownLab'
  readonly lab: string
  readonly known: readonly string[]

  constructor(lab: string, known: readonly string[]) {
    super(`there is no lab "${lab}"; there is ${known.join(', ')}`)
    this.lab = lab
    this.known = known
  }
}

/** All labs, in the order of the course. */
export function readManifests(): Manifest[] {
  if (!existsSync(labsFolder)) throw new CouldNotRun(`The labs are missing: ${labsFolder}`, bringBack('labs'))
  return readPackagedManifests()
}

/** The same, also before `peerlab init` has written the labs of a package. */
export function readPackagedManifests(): Manifest[] {
  return Array.from(manifestFiles(), ([lab, file]) => readManifest(lab, file))
}

function readManifest(lab: string, path: string): Manifest {
  try {
    return JSON.parse(readText(path)) as Manifest
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error)
    throw new CouldNotRun(`${path} cannot be read: ${why}`, bringBack(`labs/${lab}/manifest.json`), error)
  }
}

function bringBack(path: string): string {
  return isInstalled ? 'Get them with: npx peerlab init' : `Restore it with: git checkout ${path}`
}

/** The lab with this id, or the only one whose id contains the text: `gossip` is 03-gossip, and so is `labs/03-gossip/`. */
export function findManifest(name: string): Manifest {
  const manifests = readManifests()
  const text = name.replace(/[\\/]+$/, '').replace(/^.*[\\/]/, '')
  const exact = manifests.find(({ id }) => id === text)
  if (exact !== undefined) return exact
  const [only, ...others] = manifests.filter(({ id }) => text !== '' && id.includes(text))
  if (only !== undefined && others.length === 0) return only
  throw new UnknownLab(
    name,
    manifests.map(({ id }) => id),
  )
}
