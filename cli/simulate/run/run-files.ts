import { closeSync, openSync, writeSync } from 'node:fs'
import type { EventKind, Message, Millis, Observer } from '@peerlab/engine'
import { defaultTopic } from '@peerlab/engine/protocols'
import { PubsubTraceWriter } from '../../../recording/traces/write-pubsub-trace.ts'
import { protectUserFiles } from '../../shared/protect-files.ts'
import { CouldNotRun, WrongUse } from '../../shared/failure.ts'

/** Lines are written in pieces of so many characters. */
const pieceLength = 1 << 20

/** What a run is written to while it goes on, beside what is printed. */
export interface RunFiles {
  readonly observers: readonly Observer[]
  /** To be called in the end, however the run ends. */
  close(): void
}

/** The files of `--trace` and `--packets`. */
export function openRunFiles(
  scenario: string,
  request: { readonly trace?: string; readonly packets?: string; readonly topology?: string },
): RunFiles {
  const { trace, packets, topology } = request
  if (trace !== undefined && scenario !== 'gossipsub') {
    throw new WrongUse(
      `${scenario} cannot be written with --trace: the format is that of GossipSub's nodes.`,
      'For packets of any scenario use --packets packets.jsonl',
    )
  }
  if (trace !== undefined) protectUserFiles('--trace', trace, [topology, packets])
  if (packets !== undefined) protectUserFiles('--packets', packets, [topology])
  const files: LineFile[] = []
  const open = (path: string): LineFile => {
    const file = new LineFile(path)
    files.push(file)
    return file
  }
  const observers: Observer[] = []
  if (trace !== undefined) {
    const file = open(trace)
    observers.push(new PubsubTraceWriter((line) => file.write(line), defaultTopic))
  }
  const writer = packets === undefined ? undefined : new PacketWriter(open(packets))
  if (writer !== undefined) observers.push(writer)
  const close = (): void => {
    writer?.finish()
    for (const file of files) file.close()
  }
  return { observers, close }
}

/** Writes a packet when it has arrived or is lost, since all is known of it then; those still on their way in the end. */
class PacketWriter implements Observer {
  readonly #file: LineFile
  readonly #underway = new Map<
    number,
    { readonly sent: Millis; readonly from: number; readonly to: number; readonly message: Message }
  >()

  constructor(file: LineFile) {
    this.#file = file
  }

  onSend(
    sent: Millis,
    from: number,
    to: number,
    message: Message,
    _arrival: Millis,
    _cause: number,
    sequence: number,
  ): void {
    this.#underway.set(sequence, { sent, from, to, message })
  }

  onEvent(
    _number: number,
    arrived: Millis,
    _kind: EventKind,
    _node: number,
    _peer: number,
    _subject: unknown,
    _cause: number,
    sequence: number,
  ): void {
    const packet = this.#underway.get(sequence)
    if (packet === undefined) return
    this.#underway.delete(sequence)
    this.#write({ ...packet, arrived })
  }

  onDrop(
    lost: Millis,
    from: number,
    to: number,
    message: Message,
    reason: string,
    _cause: number,
    sequence: number,
  ): void {
    const packet = this.#underway.get(sequence) ?? { sent: lost, from, to, message }
    this.#underway.delete(sequence)
    this.#write({ ...packet, lost, reason })
  }

  finish(): void {
    for (const packet of this.#underway.values()) this.#write(packet)
  }

  #write(packet: object): void {
    this.#file.write(
      JSON.stringify(packet, (_, value: unknown) =>
        value instanceof Uint8Array ? Buffer.from(value).toString('base64') : value,
      ),
    )
  }
}

class LineFile {
  readonly #path: string
  readonly #file: number
  #text = ''

  constructor(path: string) {
    this.#path = path
    this.#file = this.#try(() => openSync(path, 'w'))
  }

  write(line: string): void {
    this.#text += `${line}\n`
    if (this.#text.length >= pieceLength) this.#flush()
  }

  close(): void {
    this.#flush()
    closeSync(this.#file)
  }

  #flush(): void {
    const bytes = Buffer.from(this.#text)
    this.#text = ''
    this.#try(() => {
      for (let from = 0; from < bytes.length;) from += writeSync(this.#file, bytes, from)
    })
  }

  #try<T>(work: () => T): T {
    try {
      return work()
    } catch (error) {
      throw new CouldNotRun(
        `${this.#path} cannot be written: ${(error as Error).message}.`,
        'Name another file.',
        error,
      )
    }
  }
}
