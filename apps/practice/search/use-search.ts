import { drawInfiniteLoop, type SearchProgress, type Verdict } from '@peerlab/engine/judging'
import { computed, onScopeDispose, ref, shallowRef, watch, type Ref } from 'vue'
import { testFileOf } from '../../../course/labs/manifest.ts'
import { describeSearch, nextSearchSeed, type SearchStatus } from '../../../course/labs/search-status.ts'
import { writeSearchTest } from '../../../course/labs/search-test.ts'
import type { Lab } from '../../../ui/labs/code/labs.ts'
import type { LabCode } from '../../../ui/labs/code/messages.ts'
import { gradeInWorker } from '../checks/grade-in-worker.ts'
import { useWorkerAnswer } from '../checks/use-worker-answer.ts'
import { explainFinding, type Failure } from '../failure/failure.ts'
import type { LabWork } from '../use-work.ts'

export type Search = ReturnType<typeof useSearch>

type Status = SearchStatus<Omit<Failure, 'heading'> & { readonly test?: string }>

/** Runs Try to break it. It only reads the student's work, so it can't change their progress. */
export function useSearch(
  lab: Lab,
  isLastStep: Readonly<Ref<boolean>>,
  { source, code, compileProblem, codeNow }: Pick<LabWork, 'source' | 'code' | 'compileProblem' | 'codeNow'>,
) {
  const status = shallowRef<Status>()
  /** Whether the editor and the search have taken the results' place. */
  const isOpen = ref(false)
  const searchedSource = ref<string>()
  const isOutdated = computed(() => status.value !== undefined && searchedSource.value !== source.value)
  let controller = new AbortController()

  // Only the worker has the lab's checks, so we have to ask it whether they include a search or a quiz.
  const { answer: extras } = useWorkerAnswer('extras', () =>
    isLastStep.value && status.value === undefined && code.value ? { code: code.value } : undefined,
  )

  async function start(): Promise<void> {
    if (status.value?.kind === 'running') return
    controller = new AbortController()
    const { signal } = controller
    const seed = nextSearchSeed(status.value, { isOutdated: isOutdated.value })
    searchedSource.value = source.value
    status.value = { kind: 'running', seed }
    const compiled = await codeNow()
    if (signal.aborted) return
    if (compiled === undefined)
      return finish({ kind: 'failed', seed, failure: { message: compileProblem.value ?? '' } })
    await run(compiled, seed, signal)
  }

  async function run(compiled: LabCode, seed: number, signal: AbortSignal): Promise<void> {
    const onProgress = (counts: SearchProgress): void => {
      status.value = { kind: 'running', seed, counts }
    }
    const onVerdict = (verdict: Verdict): void => {
      const counts = verdict.search
      if (verdict.status === 'passed') return finish({ kind: 'survived', seed, counts })
      const test = writeSearchTest(counts?.failedRun ?? { seed }, verdict.finding.property)
      finish({ kind: 'failed', seed, counts, failure: { ...explainFinding(lab, verdict.finding, compiled), test } })
    }
    const result = await gradeInWorker({ kind: 'search', code: compiled, seed }, signal, { onProgress, onVerdict })
    if (result.kind === 'broken' || result.kind === 'unloadable')
      finish({ kind: 'failed', seed, failure: { message: result.message } })
    if (result.kind === 'stopped') {
      const diagram = result.loop && drawInfiniteLoop(result.loop)
      finish({
        kind: 'failed',
        seed,
        failure: { message: result.message, diagram, test: writeSearchTest({ seed }) },
      })
    }
  }

  function finish(result: Status): void {
    status.value = result
    if (result.kind === 'failed') isOpen.value = true
  }

  function stop(): void {
    controller.abort()
    if (status.value?.kind === 'running') status.value = { ...status.value, kind: 'stopped' }
  }

  onScopeDispose(stop)
  watch(source, stop, { flush: 'sync' })
  watch(isLastStep, () => {
    stop()
    isOpen.value = false
  })

  const failure = computed((): Failure | undefined =>
    status.value?.kind === 'failed' ? { ...status.value.failure, heading: describeSearch(status.value) } : undefined,
  )
  const test = computed(() => {
    const source = status.value?.kind === 'failed' ? status.value.failure.test : undefined
    return source === undefined ? undefined : { source, file: `labs/${lab.id}/${testFileOf(lab)}` }
  })
  return { status, failure, test, extras, isOpen, isOutdated, start, stop }
}
