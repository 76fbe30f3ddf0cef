import { ref, shallowRef, watch, type Ref } from 'vue'
import type { GradingRequest, WorkerAnswer } from '../../../ui/labs/code/messages.ts'
import { gradeInWorker } from './grade-in-worker.ts'

/** Asks a worker about the student's code whenever the request changes. The last answer stays until the next arrives. */
export function useWorkerAnswer<Kind extends WorkerAnswer['kind']>(
  kind: Kind,
  request: () => Omit<GradingRequest, 'kind'> | undefined,
) {
  const latest = shallowRef<WorkerAnswer>()
  const problem = ref<string>()
  const isRunning = ref(false)

  watch(
    request,
    async (current, _, onCleanup) => {
      problem.value = undefined
      isRunning.value = current !== undefined
      if (current === undefined) return
      const controller = new AbortController()
      onCleanup(() => controller.abort())
      const onAnswer = (answer: WorkerAnswer): void => {
        latest.value = answer
      }
      const result = await gradeInWorker({ ...current, kind }, controller.signal, { onAnswer })
      if (controller.signal.aborted) return
      isRunning.value = false
      if (result.kind === 'done') return
      latest.value = undefined
      problem.value = result.message
    },
    { immediate: true },
  )

  return { answer: latest as Ref<Extract<WorkerAnswer, { kind: Kind }> | undefined>, problem, isRunning }
}
