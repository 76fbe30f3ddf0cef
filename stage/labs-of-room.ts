import { hash } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import * as v from 'valibot'
import { ArenaOfRoom, type PlayArena } from './arena-of-room.ts'
import { readSentCode, type BundleSent, type LabCode } from './lab-code.ts'
import {
  labEntry,
  removedEntry,
  roomInLabsEntry,
  shownCodeEntry,
  volunteersEntry,
  type LabWork,
  type LabWorkHeard,
  type OwnDay,
  type RoomInLabs,
  type Volunteer,
} from './messages.ts'
import type { Room } from './room.ts'
import { bodyOf, isRemoved, maxName, readJson, readLine, Refused } from './said.ts'
import type { Store } from './store.ts'
import { labsIn } from './workspace.ts'

/** So many computers tell of their labs at most. */
const maxComputers = 400
/** Of all that a computer sends at once, in characters: a solution has at most 14,000. */
const maxWork = 100_000

/** More than any lab has. */
const maxTasks = 50
const maxTaskIdLength = 64

export const workShape = v.object({
  from: v.pipe(v.string(), v.maxLength(100)),
  name: v.exactOptional(v.string()),
  lab: v.string(),
  passed: v.exactOptional(v.pipe(v.array(v.pipe(v.string(), v.maxLength(maxTaskIdLength))), v.maxLength(maxTasks))),
  files: v.exactOptional(v.record(v.string(), v.string())),
  plays: v.exactOptional(v.boolean()),
}) satisfies v.GenericSchema<LabWork>

interface Computer {
  /** Counts the computers, from 1 on. */
  readonly number: number
  readonly name: string
}

/** What the room's computers tell of their labs: how many tasks pass, and the file of a volunteer for the projector. */
export class LabsOfRoom {
  readonly arena: ArenaOfRoom
  readonly #workspace: string
  readonly #bundleSent: BundleSent
  readonly #room: Room
  readonly #store: Store
  /** The computers that have sent a file. */
  readonly #computers: Map<string, Computer>
  /** The labs whose file in the presenter's workspace has run on a slide. */
  readonly #presented = new Set<string>()
  /** The labs for which an audience device has the starter code instead. */
  readonly #withheld = new Set<string>()
  /** Counts what slides had to load again. */
  #loads = 0

  constructor(
    {
      workspace,
      bundleSent,
      arena,
    }: { readonly workspace: string; readonly bundleSent: BundleSent; readonly arena?: PlayArena | undefined },
    room: Room,
    store: Store,
  ) {
    this.#workspace = workspace
    this.#bundleSent = bundleSent
    this.#room = room
    this.#store = store
    this.#computers = store.table('computers')
    this.arena = new ArenaOfRoom(
      arena,
      room,
      store,
      (from) => this.#nameOf(from) || `number ${this.#computers.get(from)?.number ?? 0}`,
    )
    room.watch(removedEntry, () => this.#tell())
    let before = (room.get(shownCodeEntry) ?? {}) as ShownCode
    room.watch(shownCodeEntry, (said) => {
      const now = (said ?? {}) as ShownCode
      for (const lab of labsIn(workspace)) if (now[lab] !== before[lab]) this.#reload(lab)
      before = now
    })
    this.#tell()
  }

  /** Records the progress or the files that a participant's computer sends. */
  async receive(request: IncomingMessage): Promise<LabWorkHeard> {
    return this.#hear(readJson(workShape, await bodyOf(request, maxWork)))
  }

  /** The labs that at least one computer has checked. */
  started(): OwnDay['labs'] {
    return labsIn(this.#workspace)
      .filter((lab) => this.#passedOf(lab).size > 0)
      .map((lab) => ({ lab }))
  }

  /**
   * Whether a request for a lab's code gets the current file. The presenter's own file is usually a solution, so the
   * audience only gets it after the presenter has run it on a slide.
   */
  grantsCode(lab: string, isPresenter: boolean): boolean {
    if (this.shown(lab) !== undefined) return true
    if (isPresenter) {
      this.#presented.add(lab)
      if (this.#withheld.delete(lab)) this.#reload(lab)
    }
    if (!this.#presented.has(lab)) this.#withheld.add(lab)
    return this.#presented.has(lab)
  }

  /** The file of the volunteer whom the leader has chosen. */
  shown(lab: string): LabCode | undefined {
    const number = ((this.#room.get(shownCodeEntry) ?? {}) as ShownCode)[lab]
    const [from] = [...this.#computers].find(([, computer]) => computer.number === number) ?? []
    return from === undefined ? undefined : this.#codeOf(lab).get(from)
  }

  async #hear({ from, name, lab, passed, files, plays }: LabWork): Promise<LabWorkHeard> {
    const labs = labsIn(this.#workspace)
    if (!labs.includes(lab)) throw new Refused(`The room has no lab "${lab}".\nIts labs are ${labs.join(', ')}.`)
    if (plays === true && !this.arena.hasGame(lab)) throw new Refused(`The lab ${lab} has no game.`)
    const code = files && (await readSentCode(this.#workspace, lab, files, this.#bundleSent))
    if (files !== undefined && code === undefined)
      throw new Refused(`The file of the lab ${lab} is missing.\nIt must have its name.`)
    if (code?.problem !== undefined)
      throw new Refused(`The file does not compile: ${code.problem}\nRepair it, and send it again.`)
    if (passed !== undefined) this.#saveProgress(lab, this.#keyOf('progress', from), passed)
    let number = 0
    if (code !== undefined && files !== undefined) {
      const key = this.#keyOf('files', from)
      number = this.#computerOf(key, name).number
      this.#codeOf(lab).set(key, code)
      if (this.shown(lab) === code) this.#reload(lab)
      if (plays === true) this.arena.join(lab, key, files)
    }
    this.#tell()
    return { number }
  }

  /**
   * We promise that progress is anonymous, but files carry a name. Storing the two under different hashes of the
   * computer's id keeps them apart in the saved room. Rooms from earlier releases used the id itself for both.
   */
  #keyOf(purpose: 'progress' | 'files', from: string): string {
    return this.#computers.has(from) ? from : hash('sha256', `${purpose} ${from}`, 'base64url')
  }

  #saveProgress(lab: string, key: string, tasks: readonly string[]): void {
    const progress = this.#passedOf(lab)
    if (!progress.has(key) && progress.size >= maxComputers)
      throw new Refused(`The room is full: ${maxComputers} computers take part.`)
    progress.set(key, [...new Set(tasks)])
  }

  #computerOf(from: string, name: string | undefined): Computer {
    const known = this.#computers.get(from)
    if (known !== undefined && name === undefined) return known
    const number = known?.number ?? this.#computers.size + 1
    if (number > maxComputers) throw new Refused(`The room is full: ${maxComputers} computers take part.`)
    const next = { number, name: readLine(this.#room, name ?? '', maxName) }
    this.#computers.set(from, next)
    return next
  }

  /** The tasks that pass, by computer. */
  #passedOf(lab: string): Map<string, readonly string[]> {
    return this.#store.table(`passed ${lab}`)
  }

  /** What computers volunteer. */
  #codeOf(lab: string): Map<string, LabCode> {
    return this.#store.table(`code ${lab}`)
  }

  /** Slides that run this lab's file ask for it again. */
  #reload(lab: string): void {
    this.#room.say(labEntry(lab), `shown ${++this.#loads}`)
  }

  /** Empty where there is none, or the leader has removed it. */
  #nameOf(from: string): string {
    const name = this.#computers.get(from)?.name ?? ''
    return isRemoved(this.#room, name) ? '' : name
  }

  #tell(): void {
    const labs = labsIn(this.#workspace)
    const volunteers = Array.from(this.#computers, ([from, { number }]): Volunteer => {
      const own = labs.filter((lab) => this.#codeOf(lab).has(from))
      return { id: number, name: this.#nameOf(from), number, labs: own }
    })
    this.#room.say(
      volunteersEntry,
      volunteers.filter(({ labs: own }) => own.length > 0),
    )
    const told = labs.flatMap((lab) => {
      const all = [...this.#passedOf(lab).values()]
      const passed = new Map<string, number>()
      for (const task of all.flat()) passed.set(task, (passed.get(task) ?? 0) + 1)
      return all.length === 0 ? [] : [[lab, { computers: all.length, passed: Object.fromEntries(passed) }] as const]
    })
    this.#room.say(roomInLabsEntry, Object.fromEntries(told) satisfies RoomInLabs)
  }
}

type ShownCode = { readonly [lab: string]: number }
