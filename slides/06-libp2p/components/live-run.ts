import { computed, ref } from 'vue'
import { liveRunPath } from '../../../stage/protocol/messages.ts'
import { isServed } from '../../../ui/room/served.ts'
import { room } from '../../../ui/room/room-state.ts'
import recorded from '../live-run.json' with { type: 'json' }

/** The fields of the `peerlab live --json` output that the slide uses. */
export interface LiveRun {
  readonly nodes: number
  readonly connections: number
  /** When each node received the message, in milliseconds after publication, sorted in ascending order. */
  readonly heard: { readonly measured: readonly number[]; readonly simulated: readonly number[] }
}

/** The session key under which the presenter shares a live run with the audience. */
const sessionKey = 'live run'

/** The playback position that both figures share, in milliseconds. Undefined until playback starts. */
const playhead = ref<number>()
const isRunning = ref(false)
const errorMessage = ref('')
let frame = 0

const liveResult = computed(() => room.get(sessionKey) as LiveRun | undefined)
const run = computed<LiveRun>(() => liveResult.value ?? recorded)
const end = computed(() => Math.max(...run.value.heard.measured, ...run.value.heard.simulated))

/** Playback takes this long, regardless of the run's actual duration. */
const playbackSeconds = 5

function play(): void {
  cancelAnimationFrame(frame)
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) {
    playhead.value = Infinity
    return
  }
  const startedAt = performance.now()
  const move = (now: number): void => {
    playhead.value = ((now - startedAt) / 1000 / playbackSeconds) * end.value
    if (playhead.value < end.value) frame = requestAnimationFrame(move)
  }
  move(startedAt)
}

function rewind(): void {
  cancelAnimationFrame(frame)
  playhead.value = undefined
}

/** Starts real nodes on the presenter's computer and shares the result with the audience. */
async function runNow(): Promise<void> {
  isRunning.value = true
  errorMessage.value = ''
  try {
    const response = await fetch(liveRunPath, { method: 'POST' })
    if (!response.ok) throw new Error(await response.text())
    room.say(sessionKey, await response.json())
    play()
  } catch (error) {
    errorMessage.value = error instanceof Error ? error.message : String(error)
  } finally {
    isRunning.value = false
  }
}

export function useLiveRun() {
  const canRun = computed(() => isServed && room.leads.value)
  return { run, liveResult, end, playhead, isRunning, errorMessage, canRun, play, rewind, runNow }
}
