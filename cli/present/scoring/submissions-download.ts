/** Turns a session's submissions into a download and a roster that `class grade` reads like any other. */
import { strToU8, zipSync, type Zippable } from 'fflate'
import { stringify } from 'yaml'
import type { Participant, Version } from '../../../stage/submissions/submission-log.ts'
import { gradescopeFile } from '../../class/submissions/platform-names.ts'
import { csvRows } from '../../shared/csv-cells.ts'

/** Returns a submission's files by their paths in a download. */
export function archiveEntries(filesByLab: Version['files'], prefix = ''): [path: string, bytes: Uint8Array][] {
  return Object.entries(filesByLab).flatMap(([lab, files]) =>
    Object.entries(files).map(([path, text]): [string, Uint8Array] => [`${prefix}${lab}/${path}`, strToU8(text)]),
  )
}

/** Returns an ID such as `ada-lovelace-3`, which is unique, and safe in a path or a command. */
export function participantId({ name, number }: Participant): string {
  const words = name.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['participant']
  const slug = Array.from(words.join('-')).slice(0, 40).join('')
  return `${slug}-${number}`
}

/**
 * Has a directory for each version. A roster has only one time per student, so the owners and times go in Gradescope's
 * metadata file, which lets `class grade` pick the best version after hidden tests and late penalties.
 */
export function packSubmissions(participants: readonly Participant[]): Uint8Array {
  const archive: Zippable = {}
  const metadata: Record<string, object> = {}
  for (const participant of participants) {
    const id = participantId(participant)
    for (const { lab, version, submittedAt, files } of participant.versions) {
      const directory = `${id}_${lab}_v${version}`
      metadata[directory] = { ':submitters': [{ ':sid': id }], ':created_at': submittedAt }
      for (const [path, bytes] of archiveEntries(files, `${directory}/`))
        archive[path] = [bytes, { mtime: submittedAt }]
    }
  }
  return zipSync({ ...archive, [gradescopeFile]: strToU8(stringify(metadata)) })
}

/** Participants draw their own incident seeds, so the roster assigns none. */
export function rosterAsCsv(participants: readonly Participant[]): string {
  const rows = participants.map((participant) => {
    const { name, id } = participant
    const [email, studentId] = id.includes('@') ? [id, ''] : ['', id]
    return [participantId(participant), name, email, studentId, 'any']
  })
  return csvRows([['id', 'name', 'email', 'student_id', 'seed'], ...rows])
}
