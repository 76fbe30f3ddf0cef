import { plural, type Slot, type SlotRow, type SlotsFigure } from '@peerlab/engine/judging'
import type { wire } from '@peerlab/engine/protocols'
import type { Step } from './script.ts'

const maxRows = 5
const maxSlots = 2

/**
 * Draws the latest events on the stream that the script touched last.
 *
 * @param sentAt Returns the frames that the code sent in a step.
 */
export function drawStream(
  steps: readonly Step[],
  sentAt: (step: number) => readonly wire.FrameMessage[],
): SlotsFigure | undefined {
  const ids = steps.map(({ frame, command }) => (command && 'id' in command ? command.id : frame?.id))
  const id = ids.findLast((each) => each !== undefined)
  if (id === undefined) return undefined
  const rows: SlotRow[] = []
  for (const [i, { frame, command }] of steps.entries()) {
    if (ids[i] !== id) continue
    const emphasis = i === ids.lastIndexOf(id) ? ({ emphasis: 'subject' } as const) : {}
    if (frame) rows.push({ label: 'peer sends', slots: [{ ...describeFrame(frame), ...emphasis }] })
    if (command) rows.push({ label: 'application', slots: [{ ...describeCommand(command), ...emphasis }] })
    const sent = sentAt(i)
    const slots = sent.slice(0, maxSlots).map(describeFrame)
    if (sent.length > 0) rows.push({ label: 'you send', slots, omitted: sent.length - slots.length })
  }
  return { kind: 'slots', name: `The last events on stream ${id}, oldest first`, rows: rows.slice(-maxRows) }
}

function describeFrame({ type, flags, id, length }: wire.FrameMessage): Slot {
  return { label: [type, ...flags].join('+'), detail: `id ${id}, length ${length}` }
}

function describeCommand(command: NonNullable<Step['command']>): Slot {
  if (command.type === 'serve') return { label: 'will write at once', detail: 'and close on FIN' }
  if (command.type === 'stall') return { label: 'stops reading' }
  return { label: `${command.type}s ${'length' in command ? plural(command.length, 'byte') : 'the stream'}` }
}
