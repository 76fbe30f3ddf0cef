import type { BoardTask } from '../board/tasks.ts'

/** A lab that a session's pages offer, whether or not the presenter's workspace has a copy of it. */
export interface OfferedLab {
  readonly graded: boolean
  readonly tasks: readonly BoardTask[]
  /** Identifies the lab's checks as they were when the server started, so that a participant can compare their own. */
  readonly checks?: string | undefined
  /** Whether the lab's files are among those that `peerlab lab fetch` gets. */
  readonly isFetched?: boolean
}

/** By ID, in course order. */
export type OfferedLabs = ReadonlyMap<string, OfferedLab>
