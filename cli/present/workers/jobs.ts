/** What a worker can do. Each job loads its code on first use, because a participant may be waiting for a quick one. */
export const jobs = {
  buildUpload: async () => (await import('./build-upload.ts')).buildUpload,
  previewCode: async () => (await import('../board/board-runs.ts')).previewCode,
  findExample: async () => (await import('../board/board-runs.ts')).findExample,
  findBrokenRule: async () => (await import('../board/board-runs.ts')).findBrokenRule,
  scoreSubmission: async () => (await import('../scoring/score-submission.ts')).scoreSubmission,
  playUploads: async () => (await import('./play-uploads.ts')).playUploads,
  handOutLabs: async () => (await import('../start/hand-out-labs.ts')).handOutLabs,
}

export type JobName = keyof typeof jobs
export type JobFunction<Name extends JobName> = Awaited<ReturnType<(typeof jobs)[Name]>>

export interface JobRequest {
  readonly name: JobName
  readonly args: readonly unknown[]
}

/** A refusal is meant for the participant, whereas any other error may have a path on the presenter's computer. */
export type JobResponse = { readonly result: unknown } | { readonly error: string; readonly isRefusal?: boolean }
