import { computed, onScopeDispose, ref, shallowRef, watch, type Ref } from 'vue'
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
 */
export function usePicture(
  lab: PicturedLab,
  baseScene: Readonly<Ref<Scene | undefined>>,
  code: Readonly<Ref<RunnableCode | undefined>>,
  compileProblem: Readonly<Ref<string | undefined>> = ref(),
) {
  const worker = new PictureWorker()
  /** The parameters that the student has changed. */
  const overrides = shallowRef<Scene['parameters']>()
  const scene = computed(() => baseScene.value && sceneWith(baseScene.value, { parameters: overrides.value }))
  const run = shallowRef<PictureRun>()
  /** The same scene before the last edit that changed it. */
  const before = shallowRef<PictureRun>()
  const runProblem = ref<string>()
  let lastComplete: PictureRun | undefined
  let slowTimer: ReturnType<typeof setTimeout> | undefined

  async function draw(): Promise<void> {
    const drawn = scene.value
    if (drawn === undefined || code.value === undefined) return
    clearTimeout(slowTimer)
    slowTimer = setTimeout(() => (runProblem.value = run.value && strings.slow), slowRunMs)
    // Some views ask a worker of their own about the run.
    runWith(code.value)
    const request = requestFor(lab, drawn)
    const result = await worker.draw({ code: code.value, request })
    if (result === undefined) return
    clearTimeout(slowTimer)
    runProblem.value = result.problem
    if (lastComplete?.scene !== drawn) {
      before.value = undefined
      lastComplete = undefined
    }
    if (result.data === undefined) return
    const next = new PictureRun(drawn, request.spec, result.data)
    if (result.problem === undefined) {
      if (lastComplete !== undefined && outcomeOf(lastComplete) !== outcomeOf(next)) before.value = lastComplete
      lastComplete = next
    }
    run.value = lastComplete ?? next
  }

  watch(baseScene, () => (overrides.value = undefined), { flush: 'sync' })
  watch([scene, code], () => void draw(), { immediate: true })
  onScopeDispose(() => {
    clearTimeout(slowTimer)
    worker.dispose()
  })

  return { scene, run, before, overrides, problem: computed(() => compileProblem.value ?? runProblem.value) }
}

function outcomeOf({ recording: { data }, replies }: PictureRun): string {
  return JSON.stringify([data.fingerprint, Object.values(data.samples.values).map((each) => each.at(-1)), replies])
}
