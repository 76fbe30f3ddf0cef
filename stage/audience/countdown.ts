import { contain } from '../../shared/contain.ts'
import { countdownEntry } from '../protocol/messages.ts'
import type { Countdown } from '../protocol/votes.ts'
import type { Room } from '../session/room.ts'

/** Runs the presenter's countdown on the server, so that voting closes even if their window reloads or goes to sleep. */
export function runCountdown(room: Room): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  function scheduleTick(countdown: Countdown | null | undefined): void {
    clearTimeout(timer)
    if (!countdown || countdown.left <= 0) return
    const tick = (): void => room.changeEntry(countdownEntry, { ...countdown, left: countdown.left - 1 })
    timer = setTimeout(contain('update the countdown', tick), 1000).unref()
  }
  room.watch(countdownEntry, scheduleTick)
  scheduleTick(room.get(countdownEntry))
}
