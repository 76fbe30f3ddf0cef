import { UsageError } from '../../shared/failure.ts'
import { readManifests, toLabId, type Manifest } from './manifest.ts'
import { challengeIdOf } from '../../../course/labs/challenges.ts'

/** The revision to grade, by the ID of each lab that has several. */
export type Revisions = { readonly [lab: string]: number }

/** Returns each lab's revision in a class that has been graded, or the latest ones if there's no such class. */
export function revisionsOf(terms?: { readonly revisions?: Revisions }): Revisions {
  const revisions: Record<string, number> = {}
  for (const { id, revision: latest } of readManifests()) {
    if (latest !== undefined) revisions[id] = terms === undefined ? latest : findStoredRevision(id, terms.revisions)
  }
  return revisions
}

function findStoredRevision(lab: string, stored: Revisions = {}): number {
  // Both labs got revision 2 together, and class state 1 may have only that of 16g-on-call.
  const implied = lab === '17-full-node' ? stored['16g-on-call'] : undefined
  // Otherwise, a class that doesn't list a lab was graded before that lab had a second revision.
  return stored[lab] ?? implied ?? 1
}

/**
 * Parses the value of `--revision`, such as `16g-on-call=1,17-full-node=1`.
 *
 * @throws UsageError if a revision doesn't exist, or if a lab is given two different ones.
 */
export function parseRevision(text: string | undefined): Revisions {
  if (text === undefined) return {}
  const choices = Object.entries(revisionsOf()).flatMap(([lab, latest]) =>
    Array.from({ length: latest }, (_, i) => `${lab}=${i + 1}`),
  )
  const revisions: Record<string, number> = {}
  // PowerShell turns an unquoted comma into a space.
  for (const entry of text.trim().split(/[\s,]+/)) {
    const choice = entry.replace(/^[^=]+/, toLabId)
    if (!choices.includes(choice))
      throw new UsageError(`Invalid value "${entry}" for --revision.`, `Use one of ${choices.join(', ')}.`)
    const [lab = '', revision] = choice.split('=')
    if (lab in revisions && revisions[lab] !== Number(revision))
      throw new UsageError(`--revision lists both ${lab}=${revisions[lab]} and ${choice}.`, 'Remove one of them.')
    revisions[lab] = Number(revision)
  }
  return revisions
}

export function atRevision(manifest: Manifest, revisions: Revisions): Manifest {
  const revision = revisions[manifest.id]
  const challengeRevision = revisions[challengeIdOf(manifest.id)]
  return { ...manifest, ...(revision && { revision }), ...(challengeRevision && { challengeRevision }) }
}

/** Returns a challenge at the revision that {@link atRevision} recorded in its parent lab. */
export function atChallengeRevision(challenge: Manifest, { challengeRevision }: Manifest): Manifest {
  return challengeRevision === undefined ? challenge : { ...challenge, revision: challengeRevision }
}

/**
 * Returns a notice for each of these labs that isn't at its latest revision.
 *
 * @param spell writes the option that selects a revision
 */
export function describeOldRevisions(manifests: readonly Manifest[], spell: (choice: Revisions) => string): string[] {
  const latest = revisionsOf()
  return manifests
    .filter(({ id, revision }) => revision !== latest[id])
    .map(
      ({ id, revision }) =>
        `Grading revision ${revision} of ${id}, without the requirements that were added later. ` +
        `To apply them, add ${spell({ [id]: latest[id]! })}.`,
    )
}
