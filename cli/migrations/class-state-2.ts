import type { DatabaseSync } from 'node:sqlite'
import { listVersions } from '../class/submissions/versions.ts'
import type { LabSubmission, UploadState } from '../class/submissions/lab-submission.ts'
import { withTimes } from '../class/submissions/submission-times.ts'
import { labAssignments, type StoredTerm } from '../class/term/assignment.ts'
import type { LabReport } from '../grading/report.ts'

export interface OldClass {
  /** Undefined if the database is still empty. */
  readonly term: StoredTerm | undefined
  readonly results: ReadonlyMap<string, LabReport>
}

type OldWork = LabSubmission & { readonly isDisputed?: boolean }

/** Version 2 has the current tables, except for `uploads`. */
export function upgradeVersion2(database: DatabaseSync, term: Omit<StoredTerm, 'uploads'> | undefined): OldClass {
  const rows = database.prepare('SELECT digest, json FROM results').all()
  const results = new Map(rows.map(({ digest, json }) => [digest as string, JSON.parse(json as string) as LabReport]))
  return { term: term && withUploads(term), results }
}

/** Versions 1 and 2 of `class.sqlite` have only the work that counted, so that becomes the list of uploads. */
export function withUploads(term: Omit<StoredTerm, 'uploads'>): StoredTerm {
  const labSubmissions = term.labSubmissions.map(({ isDisputed, ...work }: OldWork): LabSubmission => {
    const state: UploadState = work.isArchived ? 'gone' : 'listed'
    return { ...work, state: isDisputed ? 'disputed' : state }
  })
  const uploads = labSubmissions.map((work) => {
    // An earlier version has the path of the newest one, which would give it that one's file ID.
    if (work.supersededBy !== undefined) return { ...work, returnTo: undefined }
    // An upload had no time for the labs that it lacked.
    const settings = labAssignments(term).find(({ labs }) => labs.includes(work.lab))?.settings ?? term.settings
    return work.firstSubmitted === undefined ? withTimes([work], settings)[0]! : work
  })
  return { ...term, labSubmissions, uploads: listVersions(uploads) }
}
