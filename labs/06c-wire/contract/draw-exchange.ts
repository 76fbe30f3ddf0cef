/** Draws the step that failed and the earlier ones that explain it, each with what the code did in response. */
import { plural, show, type Slot, type SlotRow, type SlotsFigure } from '@peerlab/engine/judging'
import type { wire } from '@peerlab/engine/protocols'
import { splitLines } from './pipe-rules.ts'
import { streamId, type Marks, type Output, type Part, type Script, type Step } from './script.ts'

const maxRows = 5
const maxSlots = 4

/** Something that the code did. A violation selects it by its `name`. */
interface Effect extends Slot {
  readonly name: string
}

/** @param script Ends with the step that failed. */
export function drawExchange(script: Script, outputAt: (step: number) => Output, marks: Marks): SlotsFigure {
  const { steps, target, isDialer = true } = script
  const last = steps.findLastIndex(({ command }) => command?.type !== 'count')
  const failed = steps[last]!
  const id = streamId(failed)
  const { isEvidence = () => target !== 'Session' && failed.send === undefined } = marks
  const effectsAt = (index: number): Effect[] => {
    const effects = listEffects(target, outputAt(index), id)
    // The first line that accept() writes belongs with the peer's, even if it was written up front.
    return steps[index - 1]?.command?.type === 'accept' ? [...effectsAt(index - 1), ...effects] : effects
  }
  const rows = [drawStep(failed), drawResponse(effectsAt(last), marks)]
  for (const [index, step] of [...steps.slice(0, last).entries()].reverse()) {
    if (streamId(step) !== id || step.command?.type === target || !isEvidence(step)) continue
    // Accepting the stream went well, or that step would have failed.
    const effects = effectsAt(index).filter(({ name, label }) => name !== 'accept' && label !== 'ACK')
    const earlier = [drawStep(step), drawResponse(effects, {})].filter(({ slots }) => slots.length > 0)
    if (rows.length + earlier.length > maxRows) break
    rows.unshift(...earlier)
  }
  if (marks.given) return { kind: 'slots', name: 'Step by step', rows: [marks.given, ...rows] }
  const isOpening = failed.command?.type === 'open' || failed.frame?.flags.includes('SYN')
  const role = isOpening ? `, with your node as the ${isDialer ? 'dialer' : 'listener'}` : ''
  return { kind: 'slots', name: id === undefined ? 'Step by step' : `Stream ${id}${role}`, rows }
}

function drawStep({ command, frame, send = [], end }: Step): SlotRow {
  if (command) return { label: 'application', slots: [describeCommand(command)] }
  if (frame) return { label: 'peer sends', slots: [describeFrame(frame, frame.id)] }
  // A header already gives the length of its body.
  const slots = send.filter(({ label }) => label !== 'body').map(describePart)
  if (end !== undefined) slots.push({ label: end === 'reset' ? 'RST' : 'FIN' })
  return { label: 'peer sends', slots }
}

function drawResponse(effects: readonly Effect[], { wrong, missing, missingCount = 1, mark }: Marks): SlotRow {
  const wrongIndex = effects.findLastIndex(({ name }) => name === wrong)
  // Whatever follows the wrong effect is only a consequence.
  const relevant = wrongIndex < 0 ? effects : effects.slice(0, wrongIndex + 1)
  const slots = relevant
    .map(({ name: _, ...slot }, i): Slot => (i === wrongIndex ? { ...slot, emphasis: 'wrong' } : slot))
    .slice(-maxSlots)
  const omitted = relevant.length - slots.length
  if (wrongIndex >= 0) return { label: 'your code', slots, omitted, ...(mark && { fault: mark }) }
  if (missing !== undefined)
    slots.push(
      ...Array.from({ length: Math.min(missingCount, maxSlots) }, (): Slot => ({
        label: missing,
        emphasis: 'missing',
      })),
    )
  else if (mark !== undefined) slots.push({ label: mark, emphasis: 'wrong' })
  return { label: 'your code', slots, omitted }
}

function listEffects(target: string, output: Output, id: number | undefined): Effect[] {
  const before = output.before()
  const reports = (name: string) => output.reports(name).slice(before.reports(name).length)
  const firstFrame = before.reports('frame').length + 1
  const frames = output.frames.slice(before.frames.length)
  // The test itself stores the first entry.
  const stored = output.reports('stored').slice(Math.max(1, before.reports('stored').length))
  // After a ProtocolViolation, it's the node that closes the pipe.
  const hasClosed = output.isClosed && !before.isClosed && reports('violation').length === 0
  return [
    ...describeWrites(target, output.written.subarray(before.written.length)),
    ...frames.map((frame) => ({ name: frame.type, ...describeOwnFrame(frame, id) })),
    ...reports('frame').map((_, i) => ({ name: `frame ${firstFrame + i}`, label: 'onFrame()' })),
    ...reports('pong').map(({ isCorrect }) => ({ name: 'result', label: `onResult(${show(isCorrect)})` })),
    ...reports('accepted').map(() => ({ name: 'accept', label: 'onStream()' })),
    ...stored.map(() => ({ name: 'store', label: 'peerStore.set()' })),
    ...(hasClosed ? [{ name: 'close', label: 'close()' }] : []),
    ...reports('violation').map(() => ({ name: 'throw', label: 'throws' })),
  ]
}

function describeWrites(target: string, bytes: Uint8Array): Effect[] {
  if (target === 'accept' || target === 'negotiate') return splitLines(bytes).map((label) => ({ name: label, label }))
  return bytes.length === 0 ? [] : [{ name: 'write', label: 'writes', detail: plural(bytes.length, 'byte') }]
}

function describePart({ label, content, bytes, summary }: Part): Slot {
  return summary ?? { label, detail: content ?? plural(bytes.length, 'byte') }
}

function describeFrame({ type, flags, id, length }: wire.FrameMessage, drawnId: number | undefined): Slot {
  const label = [type, ...flags].join('+')
  if (id !== drawnId) return { label, detail: `on stream ${id}` }
  return length === 0 ? { label } : { label, detail: `length ${length}` }
}

/** The code may put a flag on an empty frame of either type, so the type would only distract. */
function describeOwnFrame(frame: wire.FrameMessage, drawnId: number | undefined): Slot {
  const slot = describeFrame(frame, drawnId)
  return frame.length === 0 && frame.flags.length > 0 ? { ...slot, label: frame.flags.join('+') } : slot
}

function describeCommand(command: NonNullable<Step['command']>): Slot {
  if (command.type === 'serve') return { label: 'will write at once', detail: 'and close on FIN' }
  if (command.type === 'stall') return { label: 'stops reading' }
  if ('length' in command) return { label: `${command.type}s ${plural(command.length, 'byte')}` }
  return { label: `${command.type}()` }
}
