import type { StoredTerm } from '../class/term/assignment.ts'
import { manifestFiles } from '../grading/lab/lab-folders.ts'
import { matchLab, readManifests } from '../grading/lab/manifest.ts'
import { preferMainLabs } from '../grading/lab/match-names.ts'
import { inputRequiredError } from '../shared/failure.ts'

/**
 * A stored class file or saved option may name a lab by any part of its ID, such as `6c` for 16c-node-restarts. Throws
 * if such a name now selects another lab, because the class would lose that lab's grades.
 *
 * @param list comma-separated names, as the instructor wrote them
 * @param assignment its name, if the list comes from a class file
 */
export function confirmLabNumbers(
  list: string | undefined,
  earlier: StoredTerm | undefined,
  assignment?: string,
): void {
  if (list === undefined || earlier === undefined) return
  const { assignments } = earlier
  const stored = assignments.find(({ name }) => name === assignment)?.labs ?? assignments.flatMap(({ labs }) => labs)
  const place = assignment === undefined ? '--labs' : `the class file's "${assignment}"`
  const names = list.split(',').map((name) => name.trim())
  if (names.every((name) => manifestFiles([name]).has(name))) return
  const manifests = readManifests()
  const selected = names.map((name) => matchLab(manifests, name)?.id)
  for (const [i, name] of names.entries()) {
    const current = selected[i]
    const [former, other] = preferMainLabs(manifests.filter(({ id }) => id.includes(name))).map(({ id }) => id)
    if (current === undefined || former === undefined || other !== undefined || !stored.includes(former)) continue
    // Either the name means what it did, or the class has both labs and keeps them.
    if (stored.includes(current) && selected.includes(former)) continue
    throw inputRequiredError(
      `"${name}" now means ${current}, but it used to mean ${former}, which this class already has.`,
      `Use the full name in ${place}: ${former} to keep that lab, or ${current}.`,
    )
  }
}
