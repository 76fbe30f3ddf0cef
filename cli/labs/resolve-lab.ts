import { existsSync, realpathSync } from 'node:fs'
import { relative, sep } from 'node:path'
import { messageBoard } from '../../course/labs/message-board.ts'
import { UsageError } from '../shared/failure.ts'
import { closestNumbered } from '../shared/suggest.ts'
import { labsFolder, manifestFiles } from '../grading/lab/lab-folders.ts'
import {
  findManifest,
  isExtra,
  matchLab,
  readManifests,
  readPackagedManifests,
  type Manifest,
} from '../grading/lab/manifest.ts'
import { matchLabs } from '../grading/lab/match-names.ts'
import { fuzzerSeed, withFuzzer } from '../grading/lab/with-fuzzer.ts'
import { editedAtMs, isComplete, labsInWorkspace, labToContinue } from './next-step.ts'
import type { ProgressFile } from './progress.ts'
import { resolveSession } from './room.ts'

/**
 * Resolves a command's lab argument. If it's omitted, we use the lab in the current directory, then the most recently
 * used lab if it's incomplete, and finally {@link labToContinue}.
 */
export function resolveLab(name: string | undefined, progress: ProgressFile): Manifest {
  if (name !== undefined) return requireLab(name)
  const manifests = readManifests()
  const [labDirName] = relative(realpathSync(labsFolder), process.cwd()).split(sep)
  const currentLab = manifests.find(({ id }) => id === labDirName)
  if (currentLab !== undefined) return currentLab
  if (labDirName === messageBoard.id) throw notALab()
  const labs = labsInWorkspace(manifests)
  const last = labs.find(({ id }) => id === progress.last)
  const next = labToContinue(manifests, progress)
  if (last !== undefined && !isComplete(last, progress.of(last.id))) {
    // The student may have only looked at that lab, and then edited another.
    const usedAtMs = Date.parse(progress.of(last.id).usedAt ?? '')
    const hasMovedOn = next !== undefined && editedAtMs(last) === 0 && labs.some((lab) => editedAtMs(lab) > usedAtMs)
    if (!hasMovedOn) return last
  }
  const lab =
    next ?? labs.findLast((each) => !isExtra(each)) ?? labs.findLast(({ challengeOf }) => challengeOf === undefined)
  if (lab === undefined) throw new UsageError(`${labsFolder} has no labs.`, 'To copy them, run: npx peerlab init')
  return lab
}

/** Returns the manifest of a lab that has this task, which may be a fuzzer run such as `fuzzer-7`. */
export function requireTask(lab: string, task: string): Manifest {
  const manifest = fuzzerSeed(task) === undefined ? requireLab(lab) : withFuzzer(requireLab(lab), task)
  const ids = manifest.tasks.map(({ id }) => id)
  if (ids.includes(task)) return manifest
  throw new UsageError(`Lab ${manifest.id} has no task "${task}".`, `Available tasks: ${ids.join(', ')}`)
}

/** Splits `3/once` or `labs/03-gossip/once` into a lab and a task. Any other name or path has no task. */
export function splitTask(target: string): readonly [lab: string, task?: string] {
  const [, lab, task] = /^(.*\w)\/([\w-]+)$/.exec(target) ?? []
  if (lab === undefined || task === undefined || lab === 'labs' || existsSync(target)) return [target]
  // The path of a scenario file may leave out its extension.
  const isInLab = /\blabs\/[^/]+$/.test(lab) && !existsSync(`${target}.ts`)
  return isInLab || !lab.includes('/') ? [lab, task] : [target]
}

/** Finds a lab by name, and throws a usage error unless exactly one fits. */
export function requireLab(name: string): Manifest {
  // Another lab's manifest may be invalid.
  if (manifestFiles([name]).has(name)) return findManifest(name)
  const session = resolveSession({})?.address.replaceAll(/^http:\/\/|\/$/g, '')
  // A participant can fetch a lab without having run `init`.
  const manifests = session === undefined ? readManifests() : readPackagedManifests()
  const matches = matchLabs(manifests, name)
  if (matches.length === 1) return matches[0]!
  if (matches.length > 1) {
    const choices = matches.map(({ id }) => id).join(', ')
    throw new UsageError(`"${name}" matches more than one lab.`, `Choose one of these: ${choices}`)
  }
  if (name.toLowerCase().split(/[\\/]/).includes(messageBoard.id)) throw notALab()
  const parent = matchLab(manifests, splitTask(name)[0])
  if (parent !== undefined)
    throw new UsageError(`Expected a lab, but got "${name}".`, `Use just the lab's name: ${parent.id}`)
  const ids = manifests.map(({ id }) => id)
  const guess = closestNumbered(name, ids)
  const hint = guess === undefined ? '' : ` Did you mean "${guess}"?`
  const fetchHint = `If it's a presenter's own lab, get it with: npx peerlab lab fetch --session ${session ?? '<their address>'}`
  const fixes = [
    `Available labs: ${ids.join(', ')}`,
    ...(guess === undefined || session !== undefined ? [fetchHint] : []),
  ]
  throw new UsageError(`Unknown lab "${name}".${hint}`, fixes.join('\n'))
}

function notALab(): UsageError {
  const { id, dir, follows } = messageBoard
  return new UsageError(
    `${id} is an npm project that comes with ${follows}, so Peerlab doesn't check or grade it.`,
    `Run "npm test" in ${dir}. Its README has the steps and the hints.`,
  )
}
