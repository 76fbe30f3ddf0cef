import { agendaEntry, scheduleStartEntry } from '../../../stage/protocol/messages.ts'
import type { CourseSlide } from '../deck/plan.ts'
import { room } from '../../../ui/room/room-state.ts'
import { slotOf } from './schedule.ts'

export const minuteMs = 60_000

/** A presenter who returns to the first slide within this time was only checking the setup. */
const setupCheckMs = 10 * minuteMs

/** A presenter who is further than this from the plan's times is rehearsing, or reusing the plan at another time. */
const maxOffsetMs = 60 * minuteMs

/**
 * Returns the plan's start time in milliseconds since the epoch, or undefined if it has none or it doesn't apply now.
 *
 * @param starts the plan's start time, in minutes after midnight
 * @param elapsed the minutes that the plan has before the current slide
 */
export function plannedStartMs(starts: number | undefined, elapsed: number, nowMs: number): number | undefined {
  if (starts === undefined) return undefined
  // A workshop can cross midnight, so it may have started yesterday or be about to start tomorrow.
  return [-1, 0, 1]
    .map((days) => new Date(nowMs).setHours(24 * days, starts, 0, 0))
    .find((startMs) => Math.abs(startMs + elapsed * minuteMs - nowMs) <= maxOffsetMs)
}

/** The schedule's clock, which all presenter windows share and which survives a restart. */
export const scheduleClock = {
  /** Returns when the schedule started, in milliseconds since the epoch, or undefined if it hasn't. */
  startMs: (): number | undefined => room.get(scheduleStartEntry),

  /** Sets the clock so that the presenter is on time at the start of this slide. */
  restartAt(no: number, slides: readonly CourseSlide[]): void {
    room.say(scheduleStartEntry, Date.now() - slotOf(no, slides).from * minuteMs)
  },

  /** Clears the countdowns of this slide and the later ones, so that each starts over when its slide is shown. */
  clearCountdowns(no: number, slides: readonly CourseSlide[]): void {
    for (let slide = no; slide <= slides.length; slide++)
      if (room.get(agendaEntry(slide)) !== undefined) room.say(agendaEntry(slide), null)
  },

  /**
   * Call this when the slide changes. The first slide is on screen while people arrive, so it doesn't start the clock.
   *
   * @param starts the plan's start time, in minutes after midnight
   */
  onSlide(no: number, slides: readonly CourseSlide[], starts?: number): void {
    const startMs = scheduleClock.startMs()
    if (no > 1 && startMs === undefined) {
      const plannedMs = plannedStartMs(starts, slotOf(no, slides).from, Date.now())
      if (plannedMs === undefined) scheduleClock.restartAt(no, slides)
      else room.say(scheduleStartEntry, plannedMs)
    }
    if (no === 1 && startMs !== undefined && Date.now() - startMs < setupCheckMs) {
      room.say(scheduleStartEntry, null)
      scheduleClock.clearCountdowns(no, slides)
    }
  },
}
