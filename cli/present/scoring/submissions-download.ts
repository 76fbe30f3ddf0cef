/** Turns a workshop's submissions into a download that `class grade` reads like any other. */
import { hash } from 'node:crypto'
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { readText } from '../../../shared/read-text.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import type { Version } from '../../../stage/submissions/submission-log.ts'
import { studentFileName } from '../../class/outputs/file-names.ts'
import { studentWithId } from '../../class/roster/student.ts'
import { matchNames } from '../../class/submissions/match-students.ts'
import { gradescopeFile, readGradescope } from '../../class/submissions/platform-names.ts'
import { packVersion } from './pack-version.ts'
import type { Row } from './roster-file.ts'
import type { UpdatedRoster } from './update-roster.ts'

export interface Upload extends Version {
  /** The name of its archive. */
  readonly name: string
  readonly row: Row
}

export function listUploads({ rowOf }: UpdatedRoster): Upload[] {
  return [...rowOf].flatMap(([{ key, versions }, row]) => {
    // Each of a person's computers numbers its own versions.
    const tag = hash('sha256', key).slice(0, 6)
    const nameOf = ({ lab, version }: Version): string => `${studentFileName(row.id)}_${lab}_v${version}_${tag}.zip`
    return versions.map((each) => ({ ...each, name: nameOf(each), row }))
  })
}

/** Lists the archives that we wrote last time, and that now have another name or no owner. */
export function listOutdated(directory: string, uploads: readonly Upload[]): string[] {
  const metadata = join(directory, gradescopeFile)
  const written = new Set(existsSync(metadata) ? readGradescope(readText(metadata)).keys() : [])
  const outdated = written.difference(new Set(uploads.map(({ name }) => name)))
  return [...outdated].filter((name) => /^[\w.-]+_v\d+_[\da-f]{6}\.zip$/.test(name))
}

/**
 * Writes an archive for each version, beside any late files that the presenter has added. A roster has only one time per
 * student, so the owners and times go in Gradescope's metadata file.
 */
export function writeDownload(directory: string, uploads: readonly Upload[], rows: readonly Row[]): void {
  const students = rows.map(({ id, name, claimedId }) => ({ ...studentWithId(id), name, also: [claimedId] }))
  const { owners, unsure } = matchNames([...new Set(rows.map(({ name }) => name))], students)
  const metadata: Record<string, object> = {}
  for (const name of listOutdated(directory, uploads)) rmSync(join(directory, name), { force: true })
  for (const { name, row, submittedAt, files } of uploads) {
    // The name helps a term whose roster has other IDs. But someone could have given it as their ID, to void this work.
    const isOwnName = (owners.get(row.name) ?? unsure.get(row.name))!.includes(row.id)
    const submitter = { ':sid': row.id, ...(isOwnName && { ':name': row.name }) }
    metadata[name] = { ':submitters': [submitter], ':created_at': submittedAt }
    writeAtomically(join(directory, name), packVersion(files, submittedAt), { flush: false })
  }
  writeAtomically(join(directory, gradescopeFile), stringify(metadata))
}
