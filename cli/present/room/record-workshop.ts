import { basename } from 'node:path'
import type { Store } from '../../../stage/session/store.ts'
import type { SubmissionLog } from '../../../stage/submissions/submission-log.ts'
import type { Context } from '../../shared/context.ts'
import type { Presentation } from '../plan/presentation.ts'
import { reasonOf, sessionsDir } from './saved-room.ts'
import { createWorkshop, hasSubmissions, resumeWorkshop, toLocalTime, type Workshop } from './workshops.ts'

export interface RecorderOptions {
  readonly port: number
  readonly isShared: boolean
  readonly hasAnswers: boolean
  /** Whether to leave the last workshop behind, as with `--new-session`. */
  readonly startsNew: boolean
}

/** Keeps a server's submissions in one workshop, whichever slides it shows, until the presenter starts a new session. */
export class WorkshopRecorder {
  /** Those that this server has been part of, oldest first. */
  readonly workshops: Workshop[] = []
  readonly #context: Context
  readonly #options: RecorderOptions

  constructor(context: Context, options: RecorderOptions) {
    this.#context = context
    this.#options = options
  }

  /** Records what the server is about to show, and returns the log for its submissions. */
  start({ plan }: Presentation, session: Store, isNew: boolean): SubmissionLog | undefined {
    const { port, isShared, hasAnswers, startsNew } = this.#options
    const isSeparate = isNew || (startsNew && this.workshops.length === 0)
    const continued = isSeparate ? undefined : (this.workshops.at(-1) ?? this.#resume())
    const workshop = continued ?? createWorkshop(port)
    if (workshop !== this.workshops.at(-1)) this.workshops.push(workshop)
    const labs = plan?.workshop.agenda.flatMap((step) => ('lab' in step ? step.lab : [])) ?? []
    workshop.log?.addStart({
      startedAt: new Date().toISOString(),
      session: basename(session.file ?? ''),
      ...(isShared && labs.length > 0 && { plan: { name: plan!.id, labs } }),
      ...(isShared ? { hasAnswers } : { isUnshared: true }),
    })
    try {
      // Someone who only reads the slides gets no log.
      if (isShared || isSeparate || hasSubmissions(workshop)) workshop.log?.flush()
    } catch (error) {
      this.#context.err.line(`Warning: Can't save submissions in ${sessionsDir}: ${reasonOf(error as Error)}.`)
    }
    return workshop.log
  }

  #resume(): Workshop | undefined {
    const { out, err } = this.#context
    const workshop = resumeWorkshop(this.#options.port)
    if (workshop?.problem !== undefined) {
      err.line(`Can't read the last workshop's submissions: ${workshop.problem}. New ones will be kept separately.`)
      return undefined
    }
    if (workshop !== undefined && hasSubmissions(workshop) && this.#options.isShared) {
      const since = toLocalTime(workshop.id).slice(11, 16).replace('-', ':')
      out.line(`Keeping the submissions since ${since}. For a new audience, start with --new-session.`)
    }
    return workshop
  }
}
