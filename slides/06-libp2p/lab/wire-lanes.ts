/** Turns a run of the wire lab into rows of decoded boxes, one row for each direction of a stream. */
import type { Tone } from '@peerlab/engine'
import { wire } from '@peerlab/engine/protocols'
import type { PictureRun } from '@peerlab/ui/pictures'
import { joinBytes } from '../../../labs/06c-wire/contract/pipe-rules.ts'
import { itemsOf } from '../../../recording/transcript.ts'

export interface Lane {
  readonly label: string
  readonly tone: Tone
  readonly boxes: readonly Box[]
}

export interface Box {
  readonly text: string
  /** Sets the box's share of the row. A box without bytes is a flag or an event. */
  readonly bytes?: number
}

type Sender = 'peer' | 'you'

const nodes = { peer: 0, you: 1 }
const labels = { peer: 'peer sends', you: 'you send' }

export const formatBytes = (count: number): string => `${count.toLocaleString('en')} B`

export function sentChunks(run: PictureRun, sender: Sender): Uint8Array[] {
  return run.packets('bytes', nodes[sender]).map(({ message }) => joinBytes([message['bytes']]))
}

/** Draws each chunk of a bare pipe, as text if that's what it mostly holds. */
export function pipeLane(run: PictureRun, sender: Sender): Lane {
  const boxes = sentChunks(run, sender).map((chunk) => {
    const text = wire
      .bytesToAscii(chunk)
      .replace(/[^!-~]+/g, ' ')
      .trim()
    const isText = chunk.every((byte) => byte < 128)
    return { text: isText ? text : formatBytes(chunk.length), bytes: chunk.length }
  })
  const fin = run.packets('close', nodes[sender]).map(() => ({ text: 'FIN' }))
  return { label: labels[sender], tone: sender === 'you' ? 'good' : 'special', boxes: [...boxes, ...fin] }
}

export function frameLane(run: PictureRun, sender: Sender, id: number): Lane {
  const packets = ['WINDOW_UPDATE', 'DATA'].flatMap((type) => run.packets(type, nodes[sender]))
  const boxes = packets
    .filter(({ message }) => message['id'] === id)
    .sort((a, b) => a.time - b.time)
    .flatMap(({ message }): Box[] => {
      const bytes = Number(message['length'])
      const flags = itemsOf(message['flags']).map((flag) => ({ text: String(flag) }))
      const amount = { text: message.type === 'DATA' ? formatBytes(bytes) : `${formatBytes(bytes)} of credit`, bytes }
      return bytes > 0 ? [...flags, amount] : flags
    })
  return { label: labels[sender], tone: sender === 'you' ? 'good' : 'special', boxes }
}

/** What the application got out of a stream. */
export function readLane(run: PictureRun, id: number): Lane {
  const reported = (event: string) => run.reports(event).filter(({ detail }) => detail['id'] === id)
  const reads = reported('read').map(({ detail }) => joinBytes([detail['payload']]).length)
  const end = reported('ended').map(() => ({ text: 'end' }))
  return {
    label: 'app reads',
    tone: 'second',
    boxes: [...reads.map((bytes) => ({ text: formatBytes(bytes), bytes })), ...end],
  }
}

/** Decodes the whole stack's bytes, without the window updates and the first line of each negotiation. */
export function conversationLanes(run: PictureRun): Lane[] {
  const decode = (sender: Sender) => new wire.ConversationDecoder().push(joinBytes(sentChunks(run, sender)))
  const entries = { you: decode('you'), peer: decode('peer') }
  const toBoxes = ({ frame, contents }: wire.DecodedEntry): Box[] => {
    const messages = frame!.body.length > 0 ? contents.filter((text) => text !== wire.protocolIds.multistream) : []
    const flags = wire.flagNames(frame!.flags).map((text) => ({ text }))
    return [...flags, ...messages.map((text) => ({ text, bytes: text.length }))]
  }
  return [1, 2, 3, 4].flatMap((id) => {
    const senders: Sender[] = id % 2 === 1 ? ['you', 'peer'] : ['peer', 'you']
    return senders.map((sender) => ({
      label: `stream ${id}: ${sender}`,
      tone: sender === 'you' ? 'good' : 'special',
      boxes: entries[sender].filter(({ frame }) => frame?.id === id).flatMap(toBoxes),
    }))
  })
}
