import type { RunSpec } from '@peerlab/engine'
import type { Telemetry } from '@peerlab/engine/measures'
import { computed, onScopeDispose, ref, shallowRef, watch, type Ref } from 'vue'
import type { RecordingData } from '../../recording/recording.ts'
import { RunClient, Superseded } from '../player/run-client.ts'

/** A run of an incident. `codeVersion` changes whenever the lab's code does. */
export interface TelemetrySource {
  readonly spec: RunSpec
  readonly codeVersion?: unknown
}

/** Rejects with an error that's meant for the user, or with `Superseded`. */
export type RunCode = (spec: RunSpec) => Promise<RecordingData>

/**
 * Runs an incident in a worker and keeps its telemetry, which stays on screen until the next run has finished.
 *
 * @param source the run to show, or undefined while it isn't needed
 * @param prepare called before each run. If it throws, its message is shown instead of the run.
 * @param runCode Default: a new worker for each run.
 */
export function useTelemetry(
  source: Readonly<Ref<TelemetrySource | undefined>>,
  prepare?: () => Promise<void> | undefined,
  runCode?: RunCode,
) {
  const client = new RunClient()
  const telemetry = shallowRef<Telemetry>()
  const problem = ref<string>()
  const isRunning = ref(false)
  const key = computed(() => JSON.stringify(source.value))
  let loadedKey: string | undefined
  let attempts = 0

  async function load(): Promise<void> {
    const attempt = ++attempts
    const requested = source.value
    const requestedKey = key.value
    // A sandbox keeps the code that it started with, so every run needs a new one.
    client.dispose()
    problem.value = undefined
    isRunning.value = requested !== undefined && requestedKey !== loadedKey
    if (requested === undefined || !isRunning.value) return
    try {
      await prepare?.()
      if (attempt !== attempts) return
      // Vue's proxies can't be sent to a worker.
      const spec = JSON.parse(JSON.stringify(requested.spec)) as RunSpec
      const { history } = await (runCode?.(spec) ?? client.run(spec))
      if (attempt !== attempts) return
      telemetry.value = history as Telemetry
      loadedKey = requestedKey
    } catch (error) {
      if (error instanceof Superseded || attempt !== attempts) return
      problem.value = error instanceof Error ? error.message : String(error)
      loadedKey = undefined
    }
    client.dispose()
    isRunning.value = false
  }

  watch(key, load, { immediate: true })
  onScopeDispose(() => {
    attempts++
    client.dispose()
  })
  return { telemetry, problem, isRunning, retry: load }
}
