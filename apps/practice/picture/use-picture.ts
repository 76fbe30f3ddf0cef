import { until } from '@vueuse/core'
import { computed, onScopeDispose, ref, shallowRef, watch, watchEffect, type Ref } from 'vue'
import type { RunnableCode } from '../../../ui/labs/code/messages.ts'
import { PictureRun, requestFor, sceneWith, type PicturedLab, type Scene } from '../../../ui/pictures/lab-picture.ts'
import { runWith } from '../run-place.ts'
import { PictureWorker } from './picture-worker.ts'
import { strings } from './strings.ts'

/** After this long, the picture dims to show that it's out of date. */
const slowRunMs = 1200

export type Picture = ReturnType<typeof usePicture>

/**
 * Redraws a scene whenever it or the code changes, and keeps the last picture while the code is broken.
 *
 * @param code the latest code that compiled
 * @param compileProblem why the current code doesn't compile, if it doesn't
 * @param isTyping holds back a new problem, because half-typed code is usually broken
 */
export function usePicture(
  lab: PicturedLab,
  baseScene: Readonly<Ref<Scene | undefined>>,
  code: Readonly<Ref<RunnableCode | undefined>>,
  compileProblem: Readonly<Ref<string | undefined>> = ref(),
  isTyping: Readonly<Ref<boolean>> = ref(false),
) {
  const worker = new PictureWorker()
  /** The parameters that the student has changed. */
  const overrides = shallowRef<Scene['parameters']>()
  const scene = computed(() => baseScene.value && sceneWith(baseScene.value, { parameters: overrides.value }))
  const run = shallowRef<PictureRun>()
  /** The same scene before the last edit that changed it. */
  const before = shallowRef<PictureRun>()
  const lastAttempt = shallowRef<{ readonly code: RunnableCode; readonly problem: string | undefined }>()
  const problem = ref<string>()
  let lastComplete: PictureRun | undefined
  let slowTimer: ReturnType<typeof setTimeout> | undefined

  async function draw(): Promise<void> {
    const drawn = scene.value
    const drawnCode = code.value
    if (drawn === undefined || drawnCode === undefined) return
    clearTimeout(slowTimer)
    slowTimer = setTimeout(() => {
      lastAttempt.value = { code: drawnCode, problem: run.value && strings.slow }
    }, slowRunMs)
    // Some views ask a worker of their own about the run.
    runWith(drawnCode)
    const request = requestFor(lab, drawn)
    const result = await worker.draw({ code: drawnCode, request })
    if (result === undefined) return
    clearTimeout(slowTimer)
    const next = result.data && new PictureRun(drawn, request.spec, result.data)
    // A function that throws doesn't stop the run, so its error would appear in the picture itself.
    if (next && lastComplete?.scene === drawn && hasNewError(next, lastComplete)) {
      await until(() => !isTyping.value && compileProblem.value === undefined).toBe(true)
      if (code.value !== drawnCode || scene.value !== drawn) return
    }
    lastAttempt.value = { code: drawnCode, problem: result.problem }
    if (lastComplete?.scene !== drawn) {
      before.value = undefined
      lastComplete = undefined
    }
    if (next === undefined) return
    if (result.problem === undefined) {
      if (lastComplete !== undefined && outcomeOf(lastComplete) !== outcomeOf(next)) before.value = lastComplete
      lastComplete = next
    }
    run.value = lastComplete ?? next
  }

  watch(baseScene, () => (overrides.value = undefined), { flush: 'sync' })
  watch([scene, code], () => void draw(), { immediate: true })
  watchEffect(() => {
    // Code that compiles may still throw, so the caption waits for its run.
    const isAwaitingRun = scene.value !== undefined && lastAttempt.value?.code !== code.value
    if (compileProblem.value === undefined && isAwaitingRun) return
    const latest = compileProblem.value ?? lastAttempt.value?.problem
    if (latest === undefined || !isTyping.value) problem.value = latest
  })
  onScopeDispose(() => {
    clearTimeout(slowTimer)
    worker.dispose()
  })

  return { scene, run, before, overrides, problem }
}

function hasNewError(next: PictureRun, previous: PictureRun): boolean {
  const errorsOf = ({ replies }: PictureRun) => replies.map((reply) => (reply.ok ? undefined : reply.error.message))
  const known = errorsOf(previous)
  return errorsOf(next).some((error, i) => error !== undefined && error !== known[i])
}

function outcomeOf({ recording: { data }, replies }: PictureRun): string {
  return JSON.stringify([data.fingerprint, Object.values(data.samples.values).map((each) => each.at(-1)), replies])
}
