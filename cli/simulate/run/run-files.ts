import { closeSync, openSync, writeSync } from 'node:fs'
import type { EventKind, Message, Millis, Observer } from '@peerlab/engine'
import { defaultTopic } from '@peerlab/engine/protocols'
import { PubsubTraceWriter } from '../../../recording/traces/write-pubsub-trace.ts'
import { protectUserFiles } from '../../shared/protect-files.ts'
import { ExecutionError, UsageError } from '../../shared/failure.ts'

/** We buffer output until it reaches this many characters. */
const flushThresholdChars = 1 << 20

/** The output files that a run streams to. */
export interface RunFiles {
  readonly observers: readonly Observer[]
  /** Flushes and closes the files. Call this even if the run fails. */
  close(): void
}

/** Opens the files for `--trace` and `--packets`. */
export function openRunFiles(
  scenario: string,
  request: { readonly trace?: string; readonly packets?: string; readonly topology?: string },
): RunFiles {
  const { trace, packets, topology } = request
  if (trace !== undefined && scenario !== 'gossipsub') {
    throw new UsageError(
      `--trace only works with the gossipsub scenario.`,
      `To log the packets in "${scenario}", use --packets packets.jsonl instead.`,
    )
  }
  if (trace !== undefined) protectUserFiles('--trace', trace, [topology, packets])
  if (packets !== undefined) protectUserFiles('--packets', packets, [topology])
  const files: BufferedLineWriter[] = []
  const open = (path: string): BufferedLineWriter => {
    const file = new BufferedLineWriter(path)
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

/**
 * Logs each packet once it arrives or is dropped, so that its record is complete. `finish()` logs those still in
 * flight.
 */
class PacketWriter implements Observer {
  readonly #file: BufferedLineWriter
  readonly #inFlight = new Map<
    number,
    { readonly sent: Millis; readonly from: number; readonly to: number; readonly message: Message }
  >()

  constructor(file: BufferedLineWriter) {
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
    this.#inFlight.set(sequence, { sent, from, to, message })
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
    const packet = this.#inFlight.get(sequence)
    if (packet === undefined) return
    this.#inFlight.delete(sequence)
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
    const packet = this.#inFlight.get(sequence) ?? { sent: lost, from, to, message }
    this.#inFlight.delete(sequence)
    this.#write({ ...packet, lost, reason })
  }

  finish(): void {
    for (const packet of this.#inFlight.values()) this.#write(packet)
  }

  #write(packet: object): void {
    this.#file.write(
      JSON.stringify(packet, (_, value: unknown) => (value instanceof Uint8Array ? value.toBase64() : value)),
    )
  }
}

class BufferedLineWriter {
  readonly #path: string
  readonly #file: number
  #buffer = ''

  constructor(path: string) {
    this.#path = path
    this.#file = this.#withWriteErrors(() => openSync(path, 'w'))
  }

  write(line: string): void {
    this.#buffer += `${line}\n`
    if (this.#buffer.length >= flushThresholdChars) this.#flush()
  }

  close(): void {
    this.#flush()
    closeSync(this.#file)
  }

  #flush(): void {
    const bytes = Buffer.from(this.#buffer)
    this.#buffer = ''
    this.#withWriteErrors(() => {
      for (let from = 0; from < bytes.length;) from += writeSync(this.#file, bytes, from)
    })
  }

  #withWriteErrors<T>(work: () => T): T {
    try {
      return work()
    } catch (error) {
      throw new ExecutionError(
        `Couldn't write ${this.#path}: ${(error as Error).message}.`,
        'Choose a different file.',
        error,
      )
    }
  }
}
