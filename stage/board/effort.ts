/** Tracks how long one computer has failed each rule of a lab, and decides when that counts as being stuck. */
import * as v from 'valibot'
import { hasRun, type PersonState } from '../protocol/lab-board.ts'
import type { LabWork } from '../protocol/messages.ts'
import type { BoardTask } from './tasks.ts'

export const minuteMs = 60_000
const stuckDespiteEditsMs = 2 * minuteMs
const stuckWithoutEditsMs = 5 * minuteMs
/** Saving every heartbeat would flood the session's file. */
export const heartbeatSaveIntervalMs = 30_000
/** Allows for unsaved heartbeats, and for a background tab, whose timers may fire only once a minute. */
const heartbeatTimeoutMs = 100_000
/** The clock stops this long after the last check, so that a lab left open over lunch doesn't top the report. */
const maxIdleMs = 15 * minuteMs
const maxEarlierSetbacks = 30

const setbackSchema = v.object({
  task: v.string(),
  rule: v.optional(v.string()),
  durationMs: v.number(),
  isEdited: v.boolean(),
  isStretch: v.boolean(),
  isOver: v.boolean(),
})

export const effortSchema = v.object({
  everPassed: v.array(v.string()),
  /** Its duration runs up to `seenAt`. */
  current: v.optional(setbackSchema),
  earlier: v.array(setbackSchema),
  /** In milliseconds since the epoch, like `checkedAt`. */
  seenAt: v.number(),
  checkedAt: v.number(),
  isWatching: v.boolean(),
  isSimulated: v.boolean(),
})

/** The time that a computer spent failing one rule in one task. */
export type Setback = v.InferOutput<typeof setbackSchema>
export type Effort = v.InferOutput<typeof effortSchema>

export function newEffort(passed: readonly string[], nowMs: number): Effort {
  return {
    everPassed: [...passed],
    earlier: [],
    seenAt: nowMs,
    checkedAt: nowMs,
    isWatching: false,
    isSimulated: false,
  }
}

/** Returns the current setback, with its duration up to now. */
export function currentSetback(effort: Effort, nowMs: number): Setback | undefined {
  const { current, seenAt, checkedAt } = effort
  const countedUntil = Math.min(nowMs, offlineAt(effort), checkedAt + maxIdleMs)
  return current && { ...current, durationMs: current.durationMs + Math.max(0, countedUntil - seenAt) }
}

export function isStuck({ durationMs, isEdited, isStretch }: Setback): boolean {
  if (isEdited) return durationMs >= stuckDespiteEditsMs
  // Someone who stops after the core tasks has finished, even though the next task fails.
  return !isStretch && durationMs >= stuckWithoutEditsMs
}

export function personState(effort: Effort, nowMs: number): PersonState {
  if (nowMs > offlineAt(effort)) return 'offline'
  const setback = currentSetback(effort, nowMs)
  return setback !== undefined && isStuck(setback) ? 'stuck' : 'moving'
}

/** Applies a check's result, or a heartbeat if the report has no result. */
export function applyReport(before: Effort, work: LabWork, tasks: readonly BoardTask[], nowMs: number): Effort {
  const { passed = [], failure, isWatching = false, simulated } = work
  const effort: Effort = {
    ...before,
    everPassed: tasks.map(({ id }) => id).filter((id) => passed.includes(id) || before.everPassed.includes(id)),
    current: currentSetback(before, nowMs),
    seenAt: nowMs,
    isWatching,
    isSimulated: simulated !== undefined,
  }
  if (failure === undefined) return effort

  const setbacks = effort.current === undefined ? effort.earlier : [...effort.earlier, effort.current]
  // A rule's clock resumes after a detour, such as a typo, as long as its task hasn't passed in between.
  const resumed = setbacks.find(({ task, rule, isOver }) => !isOver && task === failure?.task && rule === failure.rule)
  const others = setbacks.filter((setback) => setback !== resumed)
  const earlier = pruneSetbacks(others, passed)
  if (failure === null) return { ...effort, current: undefined, earlier, checkedAt: nowMs }

  const headStartMs = before.current === undefined ? (simulated?.headStartMs ?? 0) : 0
  const current: Setback = {
    ...failure,
    durationMs: resumed?.durationMs ?? headStartMs,
    isEdited: resumed !== undefined,
    isStretch: tasks.some(({ id, tier }) => id === failure.task && tier === 'stretch'),
    isOver: false,
  }
  return { ...effort, current, earlier, checkedAt: nowMs }
}

/** Ends the setbacks that a check has resolved, and keeps those that may resume or that counted as being stuck. */
function pruneSetbacks(setbacks: readonly Setback[], passed: readonly string[]): Setback[] {
  return setbacks
    .map((each) => ({ ...each, isOver: each.isOver || !hasRun(each.rule) || passed.includes(each.task) }))
    .filter((setback) => !setback.isOver || isStuck(setback))
    .slice(-maxEarlierSetbacks)
}

/** `lab check` sends no heartbeats. */
function offlineAt({ seenAt, isWatching }: Effort): number {
  return seenAt + (isWatching ? heartbeatTimeoutMs : maxIdleMs)
}
