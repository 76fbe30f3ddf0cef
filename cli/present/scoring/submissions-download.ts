/** Turns a workshop's submissions into a download that `class grade` reads like any other. */
import { hash } from 'node:crypto'
import { existsSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import { stringify } from 'yaml'
import { namesIn } from '../../../shared/list-files.ts'
import { readText } from '../../../shared/read-text.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import type { Version } from '../../../stage/submissions/submission-log.ts'
import { studentFileName } from '../../class/outputs/file-names.ts'
import { studentWithId } from '../../class/roster/student.ts'
import { matchNames } from '../../class/submissions/match-students.ts'
import { gradescopeFile, readGradescope } from '../../class/submissions/platform-names.ts'
import { packVersion } from './pack-version.ts'
import type { Participant } from './participants.ts'
import type { Row } from './roster-file.ts'

interface Upload extends Version {
  /** The name of its archive. */
  readonly name: string
  readonly row: Row
  /** Whether the presenter has deleted its archive. It stays in the metadata, which is how we remember that. */
  readonly isDeleted: boolean
}

export interface Download {
  readonly directory: string
  readonly uploads: readonly Upload[]
  /** The archives of the last run that now have another name or no owner, or that the presenter has deleted. */
  readonly outdated: ReadonlySet<string>
}

/** Returns the part of an archive's name that stays the same if its owner's ID changes. */
const versionIn = (name: string): string | undefined => /_[^_/\\]+_v\d+_[\da-f]{6}\.zip$/.exec(name)?.[0]

export function planDownload(directory: string, rowOf: ReadonlyMap<Participant, Row>): Download {
  const written = listWritten(directory)
  const deleted = new Set(written.map(versionIn)).difference(new Set(namesIn(directory).map(versionIn)))
  const uploads = [...rowOf].flatMap(([{ key, versions }, row]) =>
    versions.map((each): Upload => {
      // Each of a person's computers numbers its own versions.
      const name = `${studentFileName(row.id)}_${each.lab}_v${each.version}_${hash('sha256', key).slice(0, 6)}.zip`
      return { ...each, name, row, isDeleted: deleted.has(versionIn(name)) }
    }),
  )
  const kept = uploads.filter(({ isDeleted }) => !isDeleted).map(({ name }) => name)
  return { directory, uploads, outdated: new Set(written).difference(new Set(kept)) }
}

/** Whether the presenter has added or deleted a file. */
export function isDownloadEdited(directory: string): boolean {
  const files = namesIn(directory).filter((name) => name !== gradescopeFile)
  return new Set(files).symmetricDifference(new Set(listWritten(directory))).size > 0
}

function listWritten(directory: string): string[] {
  const metadata = join(directory, gradescopeFile)
  const names = existsSync(metadata) ? [...readGradescope(readText(metadata)).keys()] : []
  return names.filter((name) => name === basename(name) && versionIn(name) !== undefined)
}

/**
 * Writes an archive for each version, beside any late files that the presenter has added. A roster has only one time per
 * student, so the owners and times go in Gradescope's metadata file.
 */
export function writeDownload({ directory, uploads, outdated }: Download, rows: readonly Row[]): void {
  const students = rows.map(({ id, name, claimedId }) => ({ ...studentWithId(id), name, also: [claimedId] }))
  const { owners, unsure } = matchNames([...new Set(rows.map(({ name }) => name))], students)
  const metadata: Record<string, object> = {}
  for (const { name, row, submittedAt, files, isDeleted } of uploads) {
    // The name helps a term whose roster has other IDs. But someone could have given it as their ID, to void this work.
    const isOwnName = (owners.get(row.name) ?? unsure.get(row.name))!.includes(row.id)
    const submitter = { ':sid': row.id, ...(isOwnName && { ':name': row.name }) }
    metadata[name] = { ':submitters': [submitter], ':created_at': submittedAt }
    const path = join(directory, name)
    if (!isDeleted && !existsSync(path)) writeAtomically(path, packVersion(files, submittedAt))
  }
  writeAtomically(join(directory, gradescopeFile), stringify(metadata))
  // This comes last, or an interruption would look as if the presenter had deleted them.
  for (const name of outdated) rmSync(join(directory, name), { force: true })
}
