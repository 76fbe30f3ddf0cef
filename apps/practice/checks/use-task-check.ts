import { computed, ref, shallowRef, watch, type Ref } from 'vue'
import { addDigests, unknownDigest } from '../../../course/labs/passes.ts'
import { checkerRule, compileRule, timeoutRule, type FailingTask } from '../../../stage/protocol/lab-board.ts'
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

/** Checks the current task and the earlier ones, or else the whole lab, and chooses the one failure to show. */
export function useTaskCheck(lab: Lab, step: Readonly<Ref<Step>>, labWork: LabWork) {
  const { work, source, digest, results, compiled, compileProblem, change, codeNow } = labWork
  const everPassed = new Set(work.value.passed)
  const checks: Checks = useChecks((task, hasPassed) => {
    if (hasPassed) everPassed.add(task)
    const others = work.value.passed.filter((id) => id !== task)
    const checkedDigest = checkedCode.value?.digest ?? unknownDigest
    if (hasPassed) return change({ passed: [...others, task], digests: addDigests(work.value, [task], checkedDigest) })
    change({ passed: others })
    recordFailures([task], checkedDigest)
  })
  const { verdicts, error, isRunning, checkedCode } = checks
  const tasksSoFar = computed(() => lab.tasks.slice(0, step.value + 1).map(({ id }) => id))
  const verdict = computed(() => verdicts.get(lab.tasks[step.value]?.id ?? ''))
  const isOutdated = computed(() => checkedCode.value?.source !== source.value)
  // Newer code can pass a task in `lab watch` or in another tab.
  watch([() => work.value.passed, isOutdated], ([passed]) => {
    if (!isOutdated.value) return
    for (const task of passed) if (verdicts.get(task)?.status !== 'passed') verdicts.delete(task)
  })
  const isCompiling = ref(false)
  const checkedStep = ref<Step>()
  /** Why the last check couldn't start. It lasts until the next edit. */
  const refusal = ref<string>()
  watch(source, () => (refusal.value = undefined))
  const refusalRule = computed(() => (compiled.value.isInterrupted ? checkerRule : compileRule))
  /** The IDs behind the last finished check, for the presenter's lab board. */
  const outcome = shallowRef<{ readonly failure: FailingTask | null }>()

  function recordFailures(tasks: readonly string[], failedDigest: string): void {
    change({ failures: { ...work.value.failures, ...Object.fromEntries(tasks.map((task) => [task, failedDigest])) } })
  }

  /** Establishes the lab's score. It repeats the failed tasks too, because their messages aren't saved. */
  function checkRest(): Promise<void> {
    const open = lab.tasks.map(({ id }) => id).filter((id) => !results.value.passed.includes(id))
    return check(open, lab.tasks.length)
  }

  /** @param forStep is passed in, because the student may move to another task while the code compiles */
  async function check(tasks = tasksSoFar.value, forStep = step.value): Promise<void> {
    checkedStep.value = forStep
    const checkedDigest = digest.value
    isCompiling.value = true
    const code = await codeNow()
    isCompiling.value = false
    refusal.value = code === undefined ? compileProblem.value : undefined
    const isScoring = forStep === lab.tasks.length
    const finish = (rule: string | undefined): void => {
      // Code that doesn't compile or load earns nothing, but `passed` stays, so that the student keeps their place.
      if (isScoring && rule === compileRule && checkedDigest === digest.value) recordFailures(tasks, checkedDigest)
      const task = lab.tasks[forStep]?.id ?? tasks[0] ?? lab.tasks[0]!.id
      outcome.value = { failure: rule === undefined ? findFailingTask(task, isScoring) : { task, rule } }
    }
    if (refusal.value !== undefined) finish(refusalRule.value)
    if (code === undefined) checks.stop()
    else void checks.check(code, tasks, isScoring).then((hasFinished) => hasFinished && finish(error.value?.rule))
  }

  function findFailingTask(checkedTask: string, isScoring: boolean): FailingTask | null {
    // Nobody is stuck on a stretch task that only Results has tried.
    const asked = isScoring
      ? lab.tasks.filter(({ tier }) => tier !== 'stretch')
      : lab.tasks.slice(0, checkedStep.value! + 1)
    const shown = (isScoring ? undefined : failing.value) ?? failuresOf(asked.map(({ id }) => id))[0]
    if (shown === undefined) return error.value ? { task: checkedTask } : null
    return { task: shown.task, rule: shown.status === 'timed-out' ? timeoutRule : shown.finding.rule }
  }

  function failuresOf(tasks: readonly string[]) {
    return tasks.flatMap((id) => verdicts.get(id) ?? []).filter((each) => each.status !== 'passed')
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
    const failures = failuresOf(tasksSoFar.value)
    // A timeout ends the check, so it also explains why the current task has no verdict.
    const isUrgent = ({ task, status }: (typeof failures)[number]) => everPassed.has(task) || status === 'timed-out'
    const started = failures.find(({ task }) => !unstarted.value.includes(task))
    return failures.find(isUrgent) ?? own ?? (isRunning.value ? undefined : started)
  })

  function headingFor(task: string): string {
    const index = lab.tasks.findIndex(({ id }) => id === task)
    return index < 0 || index === step.value ? strings.checks.failed : strings.checks.otherFailed(index, task)
  }

  const failure = computed((): Failure | undefined => {
    if (refusal.value !== undefined) return { heading: strings.checks.failed, message: refusal.value }
    const shown = failing.value
    const showsError = checkedStep.value === step.value || (verdict.value === undefined && !isOutdated.value)
    if (error.value && showsError && !shown) return { heading: strings.checks.failed, ...error.value }
    if (shown === undefined) return undefined
    const about = { heading: headingFor(shown.task), task: shown.task }
    if (shown.status === 'timed-out') return { ...about, message: shown.message, diagram: shown.diagram }
    return { ...about, ...explainFinding(lab, shown.finding, checkedCode.value) }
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
    checkRest,
    refusalRule,
    isCompiling,
    failure,
    outcome,
    measured,
    unstarted,
    passes: computed(() => measured.value !== undefined),
    isOutdated: computed(() => isOutdated.value && refusal.value === undefined),
  }
}
