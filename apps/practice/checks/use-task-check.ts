import { computed, ref, shallowRef, watch, type Ref } from 'vue'
import { addDigests, unknownDigest } from '../../../course/labs/passes.ts'
import { compileRule, timeoutRule, type FailingTask } from '../../../stage/protocol/lab-board.ts'
import type { Lab } from '../../../ui/labs/code/labs.ts'
import { sendBrowserProgress } from '../../../ui/labs/terminal-labs.ts'
import { explainFinding, type Failure } from '../failure/failure.ts'
import { siteAddress } from '../run-place.ts'
import type { Step } from '../steps/steps.ts'
import { strings } from '../strings.ts'
import type { LabWork } from '../use-work.ts'
import { syncStatus } from '../workspace/connect.ts'
import { useChecks, type Checks } from './use-checks.ts'

export type TaskCheck = ReturnType<typeof useTaskCheck>

/** Checks the current task and the earlier ones, and chooses the one failure to show. */
export function useTaskCheck(lab: Lab, step: Readonly<Ref<Step>>, labWork: LabWork) {
  const { work, source, compileProblem, change, codeNow } = labWork
  const everPassed = new Set(work.value.passed)
  const checks: Checks = useChecks((task, hasPassed) => {
    if (hasPassed) everPassed.add(task)
    const others = work.value.passed.filter((id) => id !== task)
    const digests = addDigests(work.value, hasPassed ? [task] : [], checkedCode.value?.digest ?? unknownDigest)
    change({ passed: hasPassed ? [...others, task] : others, digests })
  })
  const { verdicts, failed, errorMessage, isRunning, checkedCode } = checks
  const tasksSoFar = computed(() => lab.tasks.slice(0, step.value + 1).map(({ id }) => id))
  const verdict = computed(() => verdicts.get(lab.tasks[step.value]?.id ?? ''))
  const isOutdated = computed(() => checkedCode.value?.source !== source.value)
  // Newer code can pass a task in `lab watch` or in another tab.
  watch([() => work.value.passed, isOutdated], ([passed]) => {
    if (isOutdated.value) checks.forgetFailures(passed)
  })
  const isCompiling = ref(false)
  const checkedStep = ref<Step>()
  /** Why the last check couldn't start. It lasts until the next edit. */
  const refusal = ref<string>()
  watch(source, () => (refusal.value = undefined))
  /** The IDs behind the last finished check, for the presenter's lab board. */
  const outcome = shallowRef<{ readonly failure: FailingTask | null }>()

  async function check(): Promise<void> {
    // The student may move to another task while the code compiles.
    checkedStep.value = step.value
    const tasks = tasksSoFar.value
    isCompiling.value = true
    const code = await codeNow()
    isCompiling.value = false
    refusal.value = code === undefined ? compileProblem.value : undefined
    const task = tasks.at(-1) ?? lab.tasks[0]!.id
    if (refusal.value !== undefined) outcome.value = { failure: { task, rule: compileRule } }
    if (code === undefined) checks.stop()
    else void checks.check(code, tasks).then((hasFinished) => hasFinished && recordOutcome(task))
  }

  function recordOutcome(task: string): void {
    outcome.value = { failure: findFailingTask(task) }
  }

  function findFailingTask(checkedTask: string): FailingTask | null {
    const shown = failing.value ?? verdicts.get(failed.value[0] ?? '')
    if (shown !== undefined && shown.status !== 'passed') return { task: shown.task, rule: shown.finding.rule }
    if (errorMessage.value === undefined) return null
    // A check that hangs stays on its task, whereas code that throws while loading never reaches one.
    return { task: checkedTask, rule: checks.current.value === undefined ? compileRule : timeoutRule }
  }

  /** The skipped tasks that don't keep the student from moving on. */
  const unstarted = computed(() =>
    tasksSoFar.value.filter((id) => {
      const each = verdicts.get(id)
      return each?.status === 'failed' && each.finding.isUnstarted
    }),
  )

  /** A task that the student broke comes first, but one that they skipped mustn't hide the current task's failure. */
  const failing = computed(() => {
    const own = verdict.value?.status === 'passed' ? undefined : verdict.value
    // An exception in new code often fails every task, so naming an earlier one would mislead.
    if (checkedStep.value !== step.value || own?.status === 'crashed') return own
    const failures = tasksSoFar.value.filter((id) => failed.value.includes(id)).flatMap((id) => verdicts.get(id) ?? [])
    const started = failures.find(({ task }) => !unstarted.value.includes(task))
    return failures.find(({ task }) => everPassed.has(task)) ?? own ?? (isRunning.value ? undefined : started)
  })

  function headingFor(task: string | undefined): string {
    const index = lab.tasks.findIndex(({ id }) => id === task)
    return index < 0 || index === step.value ? strings.checks.failed : strings.checks.otherFailed(index, task!)
  }

  const failure = computed((): Failure | undefined => {
    if (refusal.value !== undefined) return { heading: strings.checks.failed, message: refusal.value }
    if (failing.value === undefined || failing.value.status === 'passed') {
      const message = checkedStep.value === step.value ? errorMessage.value : undefined
      if (message === undefined) return undefined
      const task = checks.current.value
      return { heading: headingFor(task), task, message, diagram: checks.loopDiagram.value }
    }
    const { task, finding } = failing.value
    return { heading: headingFor(task), task, ...explainFinding(lab, finding, checkedCode.value) }
  })

  /** Defined once the code in the editor has passed the current task. */
  const measured = computed(() =>
    verdict.value?.status === 'passed' && !isRunning.value && !isOutdated.value && failure.value === undefined
      ? verdict.value.measured
      : undefined,
  )

  watch(isRunning, () => {
    const site = siteAddress()
    // A lab that's synced with the workspace shares its results along with its code.
    const isStandalone = syncStatus(lab.id)?.kind === 'absent' || syncStatus(lab.id)?.kind === 'other-language'
    if (!isRunning.value && site !== undefined && isStandalone)
      void sendBrowserProgress(site, lab.id, work.value.passed)
  })

  return {
    ...checks,
    check,
    isCompiling,
    failure,
    outcome,
    measured,
    unstarted,
    passes: computed(() => measured.value !== undefined),
    isOutdated: computed(() => isOutdated.value && refusal.value === undefined),
  }
}
