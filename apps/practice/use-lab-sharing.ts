import { computed, onMounted, onScopeDispose, shallowRef, watch } from 'vue'
import { headlineText } from '../../course/failures/headline.ts'
import { hasRun, helpLimits, type FailingTask } from '../../stage/protocol/lab-board.ts'
import { LabReporter, type ReporterStatus } from '../../stage/protocol/lab-reporter.ts'
import { describeImprovement } from '../../stage/protocol/submissions.ts'
import type { Lab } from '../../ui/labs/code/labs.ts'
import type { TaskCheck } from './checks/use-task-check.ts'
import { checksOfPage, getComputerId, isInSession, rememberChecks } from './room.ts'
import type { LabWork } from './use-work.ts'

/** Half-typed code doesn't compile either, so an error has to last before we report it without a check. */
const compileGraceMs = 20_000

export type LabSharing = ReturnType<typeof useLabSharing>

/** Keeps this browser on the presenter's lab board. Outside a session, `reporter` stays undefined. */
export function useLabSharing(lab: Lab, { work, results, source, compileProblem, change }: LabWork, checks: TaskCheck) {
  const reporter = shallowRef<LabReporter>()
  const status = shallowRef<ReporterStatus>({})
  const currentError = computed(() => {
    const { diagram, message = '' } = checks.failure.value ?? {}
    return (compileProblem.value ?? (diagram ? headlineText(diagram) : message)).slice(0, helpLimits.error)
  })
  /** A challenge's page gets its lab's receipts, whose tasks aren't its own. */
  const improvement = computed(() =>
    lab.graded ? describeImprovement(results.value.passed.length, status.value.submitted?.receipts) : undefined,
  )
  const checksDigest = checksOfPage(lab.id)
  const hasOldChecks = computed(
    () => checksDigest !== undefined && (status.value.checks ?? checksDigest) !== checksDigest,
  )
  // A result from before the presenter's fix says nothing about these checks.
  if (checksDigest !== undefined && rememberChecks(lab.id, checksDigest)) change({ digests: {}, failures: {} })
  let lastReport = ''
  /** The result of the last check whose code compiled. */
  let lastRun: FailingTask | null = null
  let isCompileReported = false

  /** The server counts each report as an attempt, so checking the same code twice sends only one. */
  function report(failure: FailingTask | null): void {
    const result = { passed: work.value.passed.toSorted(), failure }
    const fingerprint = JSON.stringify([result, source.value])
    if (fingerprint !== lastReport) void reporter.value?.report({ ...result, error: currentError.value })
    lastReport = fingerprint
    isCompileReported = !hasRun(failure?.rule)
    if (!isCompileReported) lastRun = failure
  }

  onMounted(() => {
    if (!isInSession()) return
    const sender = {
      lab: lab.id,
      get from() {
        return getComputerId()
      },
    }
    reporter.value = new LabReporter(location.origin, sender, (latest) => (status.value = latest))
    void reporter.value.report({ passed: work.value.passed, ...checks.outcome.value })
  })
  onScopeDispose(() => reporter.value?.close())

  watch(checks.outcome, (outcome) => outcome && report(outcome.failure))
  watch([compileProblem, source], ([problem], [previousProblem], onCleanup) => {
    if (problem === undefined) {
      if (isCompileReported && previousProblem !== undefined) report(lastRun)
      return
    }
    const task = lab.tasks.find(({ id }) => !work.value.passed.includes(id)) ?? lab.tasks.at(-1)!
    const timer = setTimeout(() => report({ task: task.id, rule: checks.refusalRule.value }), compileGraceMs)
    onCleanup(() => clearTimeout(timer))
  })

  return { reporter, status, currentError, improvement, hasOldChecks }
}
