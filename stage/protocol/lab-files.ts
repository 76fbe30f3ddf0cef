/** How a participant gets the presenter's labs, and learns that their checks have changed. */
import type { EntryName } from './entry-name.ts'

/** Returns a shared session's {@link LabFiles}. */
export const labFilesPath = '/lab-files'

/** The labs that don't come with Peerlab, so that a terminal has to fetch them. Set by the server. */
export const fetchedLabsEntry: EntryName<readonly string[]> = 'fetched labs'

/** A meta tag on a shared session's practice page. It has the digest of each lab's checks, as a JSON object. */
export const checksTag = 'peerlab:checks'

export interface LabFiles {
  /** The IDs of the session's labs, including the built-in ones. */
  readonly labs: readonly string[]
  /** The files of the authors' labs in base64, by their path from the module's root. */
  readonly files: { readonly [path: string]: string }
}
