import { contain } from '../../../shared/contain.ts'
import {
  audienceQuestionsEntry,
  currentLabEntry,
  demoAssignmentEntry,
  invitedEntry,
  participantPath,
  slidePositionEntry,
  questionEntry,
  roomPath,
  type ServerMessage,
  type Participant as Known,
  type EntryName,
  type Question,
  type ParticipantInput,
} from '../../../stage/protocol/messages.ts'
import { spotlightEntry } from '../../../stage/protocol/lab-board.ts'
import { networkRunningEntry } from '../../../stage/protocol/network-messages.ts'
import { correctAnswerOf } from '../../../stage/protocol/question-kinds.ts'

const names = ['Ada', 'Bo', 'Cem', 'Dana', 'Emil', 'Fatou', 'Goran', 'Hana', 'Ivo', 'Jun', 'Kofi', 'Lena']
const questions = [
  'Does this also work on a mobile network?',
  'Who pays for the bootstrap servers?',
  'What happens if half of the nodes leave at once?',
  'Why not query every peer instead of three?',
  'How much latency is acceptable?',
  'Can one machine pretend to be two nodes?',
]
const words = ['gossip', 'fanout', 'latency', 'routing table', 'NAT', 'partitions']
const rowLength = 8
/** Only every nth participant performs a node action, once per slide, because each action triggers a new run. */
const actorInterval = 12

/** @param index zero-based */
export function participantName(index: number): string {
  const name = names[index % names.length]!
  return index < names.length ? name : `${name} ${Math.ceil(index / names.length)}`
}

/** A simulated audience member. It has its own connection, like a phone, and responds after human-like delays. */
export class SimulatedParticipant {
  readonly #url: string
  readonly #number: number
  readonly #secondMs: number
  readonly #entries = new Map<string, unknown>()
  readonly #scheduledKeys = new Set<string>()
  readonly #timers = new Set<ReturnType<typeof setTimeout>>()
  #cookie = ''
  #socket: WebSocket | undefined
  #hasLeft = false
  #isReconnecting = false

  /**
   * @param number the participant's zero-based index
   * @param secondMs the length of a simulated second, which tests can shorten
   */
  constructor(url: string, number: number, secondMs = 1000) {
    this.#secondMs = secondMs
    this.#url = url
    this.#number = number
  }

  /** Resolves once the participant has joined the session. Rejects if the server doesn't accept participants. */
  async join(): Promise<void> {
    const i = this.#number
    // Every third participant stays anonymous.
    const name = i % 3 === 2 ? '' : participantName(i)
    await this.#request({}) // fetches the session cookie
    // The server removes simulated participants that aren't connected, so we connect before sending anything.
    await this.#connect()
    await this.#post({ name, row: 1 + Math.floor(i / rowLength) })
    const question = questions[i]
    if (question !== undefined) this.#scheduleOnce(`ask ${i}`, 20, () => this.#post({ ask: question }))
  }

  get isNetworkRunning(): boolean {
    return this.#get(networkRunningEntry) === true
  }

  get currentLab(): string | undefined {
    return this.#get(currentLabEntry)
  }

  /** The ID of the rule that's on the projector. */
  get shownRule(): string | undefined {
    const spotlight = this.#get(spotlightEntry)
    return spotlight?.kind === 'rule' ? spotlight.card.id : undefined
  }

  #get<Value>(name: EntryName<Value>): Value | undefined {
    return this.#entries.get(name) as Value | undefined
  }

  async #connect(): Promise<void> {
    const address = new URL(roomPath, this.#url.replace(/^http/, 'ws'))
    const socket = new WebSocket(address, { headers: { cookie: this.#cookie } })
    this.#socket = socket
    const onMessage = contain('simulate a participant', ({ data }: { readonly data: unknown }) => {
      for (const [entry, value] of (JSON.parse(String(data)) as ServerMessage).entries)
        if (value === null) this.#entries.delete(entry)
        else this.#entries.set(entry, value)
      this.#react()
    })
    socket.addEventListener('message', onMessage)
    await new Promise((resolve, reject) => {
      socket.addEventListener('open', resolve)
      socket.addEventListener('error', () => reject(new Error('the server refused the connection')))
    })
    // Reconnect if the server restarts or the presenter starts a new session.
    socket.addEventListener('close', () => socket === this.#socket && this.#reconnect())
    if (this.#hasLeft) socket.close()
  }

  #reconnect(): void {
    if (this.#hasLeft || this.#isReconnecting) return
    this.#isReconnecting = true
    this.#socket?.close()
    this.#scheduledKeys.clear()
    this.#entries.clear()
    const timer = setTimeout(() => {
      this.#timers.delete(timer)
      this.#isReconnecting = false
      this.join().catch(() => this.#reconnect())
    }, this.#secondMs)
    this.#timers.add(timer)
  }

  leave(): void {
    this.#hasLeft = true
    for (const timer of this.#timers) clearTimeout(timer)
    this.#socket?.close()
  }

  #react(): void {
    const place = this.#get(slidePositionEntry)
    const question = this.#get(questionEntry)
    if (question !== undefined && question.slide === place?.slide && correctAnswerOf(question) === undefined) {
      const option = answerTo(question)
      this.#scheduleOnce(`vote ${question.id}`, 12, () => this.#post({ vote: { question: question.id, option } }))
    }
    const cast = this.#get(demoAssignmentEntry)
    const isInvited = cast !== undefined && cast.slide === this.#get(invitedEntry)
    if (isInvited && this.#number % actorInterval === 0) this.#scheduleOnce(`act ${cast.slide}`, 10, () => this.#act())
    for (const { id } of this.#get(audienceQuestionsEntry) ?? [])
      this.#scheduleOnce(`want ${id}`, 30, async () => void (Math.random() < 0.3 && (await this.#post({ want: id }))))
  }

  async #act(): Promise<void> {
    const { node } = (await this.#post({})) ?? {}
    const [action] = Object.keys(node?.acts ?? {})
    if (action !== undefined) await this.#post({ act: action })
  }

  /**
   * Schedules an action once per key, after a random delay. Errors are ignored, since the presenter may have changed
   * slides.
   */
  #scheduleOnce(key: string, maxDelaySeconds: number, act: () => Promise<unknown>): void {
    if (this.#hasLeft || this.#scheduledKeys.has(key)) return
    this.#scheduledKeys.add(key)
    const timer = setTimeout(
      () => {
        this.#timers.delete(timer)
        act().catch(() => {})
      },
      this.#secondMs * (1 + Math.random() * (maxDelaySeconds - 1)),
    )
    this.#timers.add(timer)
  }

  #post(update: ParticipantInput): Promise<Known | undefined> {
    return this.#request({ method: 'POST', body: JSON.stringify({ ...update, isSimulated: true }) })
  }

  /** Resolves to undefined if the server rejects the request. */
  async #request(request: RequestInit): Promise<Known | undefined> {
    const response = await fetch(new URL(participantPath, this.#url), { ...request, headers: { cookie: this.#cookie } })
    this.#cookie ||= response.headers.get('set-cookie')?.split(';')[0] ?? ''
    const text = await response.text()
    if (!response.ok && this.#cookie === '') throw new Error(text)
    return response.ok ? (JSON.parse(text) as Known) : undefined
  }
}

function answerTo(question: Question): number | string {
  const randomBelow = (limit: number): number => Math.floor(Math.random() * limit)
  switch (question.kind) {
    case 'choice':
      return randomBelow(question.options.length)
    case 'number':
      return String(randomBelow(100))
    case 'text':
      return words[randomBelow(words.length)]!
  }
}
