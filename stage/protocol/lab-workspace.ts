/** How the practice site reads and writes the labs of the workspace that serves it. */
import type { Passes } from '../../course/labs/passes.ts'

export const workspacePaths = {
  identity: '/lab-workspace',
  read: '/lab-workspace/read',
  write: '/lab-workspace/write',
  replace: '/lab-workspace/replace',
} as const

/** Names the meta tag that gives a page its workspace's ID, and the header in which the page sends the ID back. */
export const workspaceIdName = 'peerlab-workspace'

/** Names the meta tag on a page that would edit the workspace, had it not come through a proxy or the network. */
export const remotePageName = 'peerlab-remote-page'

/** The HTTP status for a page whose port now serves another workspace. */
export const otherWorkspaceStatus = 412

export interface WorkspaceIdentity {
  readonly id: string
  /** If true, a page needs the presenter token. */
  readonly isShared: boolean
}

/** The part of a student's work that the browser and the terminal share. */
export interface SharedWork extends Passes {
  /** The text of each file, with LF line endings. */
  readonly files: { readonly [name: string]: string }
  readonly hints: { readonly [task: string]: number }
  readonly guesses?: { readonly [prediction: string]: number } | undefined
}

export type LabSnapshot =
  | {
      readonly kind: 'linked'
      readonly revision: string
      /** Leaves out any file that's missing. */
      readonly work: SharedWork
      /** The files that the student has added and imported. The page can replace them, but has no editor for them. */
      readonly helpers?: SharedWork['files']
      /** The files that are neither UTF-8 nor UTF-16, so their text is a guess. */
      readonly legacyEncoded?: readonly string[]
    }
  | { readonly kind: 'other-language'; readonly language: string }
  | { readonly kind: 'absent' }
  | { readonly kind: 'failed'; readonly reason: string }

export interface LabWrite {
  readonly lab: string
  /** The revision of the snapshot that the change is based on. */
  readonly revision: string
  /** Has only the files that changed, which may include helpers. */
  readonly work: SharedWork
  /** Set when the files are replaced rather than edited, as in a reset. */
  readonly needsBackup: boolean
}

/** A write that needs no snapshot, because a page that's closing has no time to read one. */
export interface FileReplacement extends Pick<LabWrite, 'lab' | 'needsBackup'> {
  readonly files: SharedWork['files']
  /** Each file is replaced only if its `hashFile()` is one of these, so that no edit on disk is overwritten. */
  readonly expectedHashes: readonly string[]
}

export type WriteResult =
  /** `progressError` says why only the files were written. */
  | { readonly kind: 'written'; readonly progressError?: string }
  /** The lab has changed since the snapshot, so nothing was written. */
  | { readonly kind: 'outdated' }
  | { readonly kind: 'failed'; readonly reason: string }

export interface LabWorkspace {
  readonly id: string
  /** Returns a snapshot of each lab, in the same order. */
  read(labs: readonly string[]): Promise<readonly LabSnapshot[]>
  write(change: LabWrite): Promise<WriteResult>
  replace(change: FileReplacement): Promise<WriteResult>
}
