/** The code that earned full points in a release, which a stricter check must not fail unnoticed. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { foldersOf } from '../../cli/grading/lab/lab-folders.ts'
import { findManifest, type Manifest } from '../../cli/grading/lab/manifest.ts'
import { atRevision, revisionsOf, type Revisions } from '../../cli/grading/lab/revisions.ts'
import { newFiles, normalizeCode, readSources, releases, type Sources } from './releases.ts'

interface Work {
  /** The first release that had this code, and its directory there. */
  readonly name: string
  readonly manifest: Manifest
  readonly sources: Sources
}

/** The revisions that a release stored for a new class, where they differ from the previous release's. */
const storedRevisions: Record<string, Revisions> = {
  '3a8eec4': { '16g-on-call': 2 },
  ba20092: { '17-full-node': 3, '17-full-node-challenge': 2 },
  a5f0013: {
    '01-download': 2,
    '02-discovery': 2,
    '03-gossip': 2,
    '04-partitions': 2,
    '05-eclipse': 2,
    '06a-multiaddr': 2,
    '06b-kademlia': 2,
    '06c-wire': 2,
    '07-nat': 2,
    '08-dos': 2,
    '09-search': 2,
    '10-swarm': 2,
    '11-records': 2,
    '12-onion': 2,
    '13-agreement': 2,
    '14-storage': 2,
  },
  '73637a2': {
    '01-download': 3,
    '02-discovery': 3,
    '03-gossip': 3,
    '04-partitions': 3,
    '06b-kademlia': 3,
    '07-nat': 3,
    '08-dos': 3,
    '09-search': 3,
    '10-swarm': 3,
    '11-records': 3,
    '12-onion': 3,
    '13-agreement': 3,
    '14-storage': 3,
    '15-design': 2,
  },
  be86743: {
    '01-download': 4,
    '02-discovery': 4,
    '03-gossip': 4,
    '04-partitions': 4,
    '05-eclipse': 3,
    '06a-multiaddr': 3,
    '06b-kademlia': 4,
    '07-nat': 4,
    '08-dos': 4,
    '10-swarm': 4,
    '12-onion': 4,
  },
}

/**
 * The tasks that a released solution now fails, because a check caught it breaking a rule. course/labs/revisions.md
 * must list each of these rules. A new requirement doesn't belong here: give the lab a new revision instead.
 */
export const corrections: Record<string, readonly string[]> = {
  // It prefers an address that occupies several slots.
  '1ec9040/solutions/05-eclipse': ['choose'],
}

export function listDistinctWork(): Work[] {
  const distinct = new Map<string, Work>()
  const labsByDir = new Map([['capstone', '17-full-node']])
  let stored: Revisions | undefined
  for (const release of releases) {
    for (const path of newFiles(release).keys()) {
      const [dir, lab] = path.split('/')
      if (dir === 'solutions') labsByDir.set(`solutions/${lab}`, lab!)
    }
    if (release in storedRevisions) stored = { ...stored, ...storedRevisions[release] }
    const revisions = revisionsOf({ revisions: stored })
    for (const [dir, lab] of labsByDir) {
      const sources = readSources(release, dir)
      const manifest = atRevision(findManifest(lab), revisions)
      const key = JSON.stringify([lab, manifest.revision, sources])
      if (Object.keys(sources).length > 0 && !distinct.has(key))
        distinct.set(key, { name: `${release}/${dir}`, manifest, sources })
    }
  }
  return [...distinct.values()].filter((work) => !isCurrentSolution(work))
}

/** Other tests already grade today's solutions under today's rules. */
function isCurrentSolution({ manifest: { id, revision }, sources }: Work): boolean {
  if (revision !== findManifest(id).revision) return false
  return Object.entries(sources).every(([file, source]) => {
    const path = join(foldersOf(id).solution, file)
    return existsSync(path) && normalizeCode(readFileSync(path, 'utf8')) === normalizeCode(source)
  })
}
