import { hash } from 'node:crypto'
import * as v from 'valibot'
import { mainLabOf } from '../../course/labs/challenges.ts'
import { messageOf } from '../../shared/contain.ts'
import { maxComputers, SessionBoard, type BoardOptions } from '../board/session-board.ts'
import { passedTable, type SentRow } from '../board/tables.ts'
import { JobQueue, type JobContext, type Priority } from './job-queue.ts'
import type { OfferedLabs } from './offered-labs.ts'
import { SessionArena, type ArenaRunner } from './session-arena.ts'
import { readLabCode, type BundleFile, type LabCode, type SubmittedFiles } from '../../compiler/labs/lab-code.ts'
import { codeChosenEntry } from '../protocol/lab-board.ts'
import { fetchedLabsEntry } from '../protocol/lab-files.ts'
import {
  labEntry,
  privateLabsEntry,
  removedEntry,
  shownCodeEntry,
  volunteersEntry,
  type CodeChoice,
  type LabWork,
  type LabWorkReceipt,
  type Volunteer,
} from '../protocol/messages.ts'
import { identityChanges, type Submission, type SubmissionOutcome } from '../protocol/submissions.ts'
import type { SessionSummary } from '../protocol/summary.ts'
import type { Room } from '../session/room.ts'
import { isRemoved, maxNameChars, sanitizeLine, RejectedRequestError } from '../http/parse-request.ts'
import type { Store } from '../session/store.ts'
import { SessionSubmissions, type ScoreSubmission } from '../submissions/session-submissions.ts'
import type { SubmissionLog } from '../submissions/submission-log.ts'
import { checkUpload } from './uploaded-files.ts'

/** The limit for one request body. The largest reference solution has about 14,000 characters. */
export const maxLabBodyChars = 100_000

/** The limit on reported tasks, which is higher than any lab needs. */
const maxTasks = 50
const taskId = v.pipe(v.string(), v.maxLength(64))
const ruleId = v.pipe(v.string(), v.maxLength(100))
const filesSchema = v.record(v.string(), v.string())
const maxHeadStartMs = 900_000

export const labWorkSchema = v.object({
  from: v.pipe(v.string(), v.maxLength(100)),
  name: v.exactOptional(v.string()),
  lab: v.string(),
  passed: v.exactOptional(v.pipe(v.array(taskId), v.maxLength(maxTasks))),
  failure: v.exactOptional(v.nullable(v.object({ task: taskId, rule: v.exactOptional(ruleId) }))),
  isWatching: v.exactOptional(v.boolean()),
  help: v.exactOptional(
    v.nullable(v.object({ name: v.string(), seat: v.string(), question: v.string(), error: v.string() })),
  ),
  error: v.exactOptional(v.string()),
  simulated: v.exactOptional(v.object({ headStartMs: v.pipe(v.number(), v.minValue(0), v.maxValue(maxHeadStartMs)) })),
  files: v.exactOptional(filesSchema),
  plays: v.exactOptional(v.boolean()),
  submission: v.exactOptional(
    v.object({
      name: v.optional(v.string()),
      id: v.optional(v.string()),
      change: v.optional(v.picklist(identityChanges)),
      files: v.record(v.string(), filesSchema),
    }),
  ),
}) satisfies v.GenericSchema<LabWork>

interface Computer {
  /** The volunteer's number, assigned in order of first submission and starting at 1. */
  readonly number: number
  readonly name: string
  readonly isSimulated?: boolean
}

/**
 * Bundles or compiles a participant's files for a slide, or resolves to undefined if the main file is missing. The input
 * is untrusted, so this must limit the time and the memory.
 */
export type BuildUpload = (lab: string, files: SubmittedFiles, context: JobContext) => Promise<LabCode | undefined>

/** A volunteer's latest files that compile. A saved session may have their bundle instead. */
type StoredCode = LabCode & { readonly files?: SubmittedFiles }

interface CodeRequest {
  readonly isPresenter: boolean
  /** True for a page that the audience doesn't follow. */
  readonly wantsOwn: boolean
}

interface SessionLabsOptions extends BoardOptions {
  readonly workspace: string
  readonly bundleFile: BundleFile
  readonly buildUpload: BuildUpload
  readonly arena?: ArenaRunner | undefined
  readonly scoreSubmission?: ScoreSubmission | undefined
  readonly submissionLog?: SubmissionLog | undefined
}

/** Receives participants' lab work, and decides whose code the slides run. */
export class SessionLabs {
  readonly arena: SessionArena
  readonly board: SessionBoard
  readonly #submissions: SessionSubmissions
  readonly #queue = new JobQueue()
  readonly #labs: OfferedLabs
  readonly #readOwn: (lab: string) => Promise<LabCode | undefined>
  readonly #buildUpload: BuildUpload
  readonly #builds = new WeakMap<SubmittedFiles, Promise<LabCode | undefined>>()
  readonly #room: Room
  readonly #store: Store
  /** The computers that have sent a file. */
  readonly #computers: Map<string, Computer>
  /** The presenter's files as they were when shared. A later save, which may solve the lab, stays private. */
  readonly #sharedFiles = new Map<string, Promise<LabCode | undefined>>()
  /** Increases with every forced reload, so that the lab's entry always gets a new value. */
  #reloadCount = 0

  constructor(options: SessionLabsOptions, room: Room, store: Store) {
    const { labs, workspace, bundleFile, buildUpload, arena } = options
    this.#labs = labs
    this.#readOwn = (lab) => readLabCode(workspace, lab, bundleFile)
    this.#buildUpload = buildUpload
    this.#room = room
    this.#store = store
    this.#computers = store.table('computers')
    this.arena = new SessionArena(
      arena,
      room,
      store,
      this.#queue,
      (from) => this.#nameOf(from) || `number ${this.#computers.get(from)?.number ?? 0}`,
    )
    this.#submissions = new SessionSubmissions(options.submissionLog, options.scoreSubmission, this.#queue)
    this.board = new SessionBoard(options, room, store, {
      queue: this.#queue,
      countSubmitted: (lab) => this.#submissions.countParticipants(lab),
      onDismissed: (key, row) => this.#withdraw(key, row),
      onRehearsalRemoved: () => this.#publish(),
    })
    const fetched = [...labs.keys()].filter((lab) => labs.get(lab)!.isFetched)
    room.publishEntry(fetchedLabsEntry, fetched.length > 0 ? fetched : null)
    room.watch(removedEntry, () => this.#publish())
    // A shared file isn't saved with the session, so that choice ends with the server.
    const saved = Object.entries(room.get(shownCodeEntry) ?? {})
    const kept = saved.filter(([, choice]) => typeof choice !== 'string')
    if (kept.length < saved.length) store.table('entries').set(shownCodeEntry, Object.fromEntries(kept))
    let previous = room.get(shownCodeEntry) ?? {}
    room.watch(shownCodeEntry, (value) => {
      const current = value ?? {}
      for (const lab of labs.keys()) if (current[lab] !== previous[lab]) this.#choose(lab, current[lab])
      previous = current
    })
    this.#publish()
  }

  end(): void {
    this.#queue.end()
    this.board.end()
  }

  /** Records the progress, the volunteered files, or the submission that a participant's computer sends. */
  async receive(work: LabWork): Promise<LabWorkReceipt> {
    const { from, lab, files, plays, submission } = work
    const offered = this.#labs.get(lab)
    if (offered === undefined) {
      const labs = [...this.#labs.keys()].join(', ')
      throw new RejectedRequestError(
        `The presenter doesn't have the lab "${lab}".\nThis session has these labs: ${labs}.`,
      )
    }
    if (files !== undefined) checkUpload(files)
    if (submission !== undefined) checkUpload(...Object.values(submission.files))
    if (plays === true && !this.arena.hasArena(lab)) throw new RejectedRequestError(`Lab ${lab} doesn't have an arena.`)
    const submitter = hash('sha256', `submissions ${from}`, 'base64url')
    const stored = submission && (await this.#submit(submitter, work, submission))
    const receipt = files === undefined ? { number: 0 } : await this.#receiveFiles(work, files)
    const submitted = this.#submissions.status(submitter, mainLabOf(lab))
    const help = this.board.record(this.#keyOf('progress', from), work, Boolean(submitted?.receipts.length))
    return { ...receipt, ...stored, submitted, ...help, checks: offered.checks }
  }

  /** Returns the labs that at least one participant has opened. */
  started(): SessionSummary['labs'] {
    return [...this.#labs.keys()].filter((lab) => passedTable(this.#store, lab).size > 0).map((lab) => ({ lab }))
  }

  /** Returns undefined if the client gets the starter. All windows of a shared session get the same code for a slide. */
  async codeToRun(lab: string, { isPresenter, wantsOwn }: CodeRequest): Promise<LabCode | undefined> {
    if (!this.#labs.has(lab)) return undefined
    const selected = this.#selected(lab)
    const getsOwn = isPresenter && (wantsOwn || this.#room.get(privateLabsEntry) !== true)
    if (selected === undefined) return await (getsOwn ? this.#readOwn(lab) : this.#sharedFiles.get(lab))
    const { files, name, className } = selected
    if (files === undefined) return selected
    const build = this.#builds.getOrInsertComputed(files, () => this.#build(lab, files, 'presenter', this))
    return await build.catch((error: unknown) => {
      this.#builds.delete(files)
      return { name, className, problem: messageOf(error) }
    })
  }

  #build(lab: string, files: SubmittedFiles, priority: Priority, owner: unknown): Promise<LabCode | undefined> {
    return this.#queue.add({ priority, owner }, (context) => this.#buildUpload(lab, files, context)).result
  }

  /** Takes dismissed code off the slides and out of the arena. */
  #withdraw(key: string, { lab, number, files }: SentRow): void {
    this.#codeOf(lab).delete(key)
    this.arena.remove(lab, key, files)
    const { [lab]: choice, ...others } = this.#room.get(shownCodeEntry) ?? {}
    if (choice === number) {
      this.#room.changeEntry(shownCodeEntry, others)
      this.#room.changeEntry(codeChosenEntry(lab), null)
    }
    this.#publish()
  }

  #choose(lab: string, choice: CodeChoice | undefined): void {
    this.#sharedFiles.delete(lab)
    if (typeof choice === 'string') {
      const code = this.#readOwn(lab)
      code.catch(() => {}) // The requests for it report the error.
      this.#sharedFiles.set(lab, code)
    }
    this.#reload(lab)
  }

  #selected(lab: string): StoredCode | undefined {
    const number = (this.#room.get(shownCodeEntry) ?? {})[lab]
    const [from] = [...this.#computers].find(([, computer]) => computer.number === number) ?? []
    return from === undefined ? undefined : this.#codeOf(lab).get(from)
  }

  async #submit(submitter: string, work: LabWork, submission: Submission): Promise<SubmissionOutcome> {
    const lab = mainLabOf(work.lab)
    if (work.simulated !== undefined) throw new RejectedRequestError("A rehearsal can't submit code.")
    if (this.#labs.get(lab)?.graded !== true) throw new RejectedRequestError(`Lab ${lab} isn't graded.`)
    return await this.#submissions.add(submitter, lab, submission)
  }

  async #receiveFiles(work: LabWork, files: SubmittedFiles): Promise<LabWorkReceipt> {
    const { from, lab, plays } = work
    const key = this.#keyOf('files', from)
    const code = await this.#build(lab, files, 'participant', key)
    if (code === undefined)
      throw new RejectedRequestError(`The main file for lab ${lab} is missing.\nMake sure that you haven't renamed it.`)
    if (code.problem !== undefined && plays)
      throw new RejectedRequestError(`Your file doesn't compile: ${code.problem}\nFix the error and send it again.`)
    const { number, name } = this.#register(key, work)
    if (!plays) this.board.addCode(key, { lab, number, name, files })
    if (code.problem !== undefined) return { number, problem: code.problem }
    // A compiled module takes megabytes, so we build it again if it's shown.
    if (code.module === undefined) this.#builds.set(files, Promise.resolve(code))
    const stored = { name: code.name, className: code.className, files }
    this.#codeOf(lab).set(key, stored)
    if (this.#selected(lab) === stored) this.#reload(lab)
    if (plays) this.arena.join(lab, key, files)
    this.#publish()
    return { number }
  }

  /**
   * We promise that progress is anonymous, but submissions include a name. Storing progress and submissions under
   * different hashes of the computer's ID keeps them unlinkable in the saved session. A saved session may also
   * have both under the ID itself.
   */
  #keyOf(purpose: 'progress' | 'files', from: string): string {
    return this.#computers.has(from) ? from : hash('sha256', `${purpose} ${from}`, 'base64url')
  }

  #register(from: string, { name, simulated }: LabWork): Computer {
    const existing = this.#computers.get(from)
    if (existing !== undefined && name === undefined) return existing
    const number = existing?.number ?? Math.max(0, ...Array.from(this.#computers.values(), (each) => each.number)) + 1
    if (number > maxComputers) throw new RejectedRequestError(`The session is full (limit: ${maxComputers} computers).`)
    const next = {
      number,
      name: sanitizeLine(this.#room, name ?? '', maxNameChars),
      ...(simulated && { isSimulated: true }),
    }
    this.#computers.set(from, next)
    return next
  }

  /** Returns each computer's submitted code for a lab. */
  #codeOf(lab: string): Map<string, StoredCode> {
    return this.#store.table(`code ${lab}`)
  }

  /** Makes slides fetch this lab's code again. */
  #reload(lab: string): void {
    this.#room.publishEntry(labEntry(lab), `shown ${++this.#reloadCount}`)
  }

  /** Returns the participant's name, or an empty string if they gave no name or the presenter removed it. */
  #nameOf(from: string): string {
    const name = this.#computers.get(from)?.name ?? ''
    return isRemoved(this.#room, name) ? '' : name
  }

  #publish(): void {
    const labs = [...this.#labs.keys()]
    const volunteers = Array.from(this.#computers, ([from, { number }]): Volunteer => {
      const submittedLabs = labs.filter((lab) => this.#codeOf(lab).has(from))
      return { id: number, name: this.#nameOf(from), number, labs: submittedLabs }
    })
    this.#room.publishEntry(
      volunteersEntry,
      volunteers.filter(({ labs: submittedLabs }) => submittedLabs.length > 0),
    )
  }
}
