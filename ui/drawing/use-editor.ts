import { computed, ref, shallowRef, watch, type Ref } from 'vue'
import type { DrawnRun } from '../../recording/drawn-run.ts'
import { Superseded } from '../player/run-client.ts'
import { labelOf } from './describe.ts'
import { resultKey, type Edit } from './edits.ts'
import type { Outcome } from './outcome.ts'
import { checkPuzzle, puzzles, type Puzzle, type Verdict } from './puzzles.ts'
import { strings, type Tool } from './strings.ts'
import { useDrawnRun, type DrawnPlayer } from './use-drawn-run.ts'

export type Editor = ReturnType<typeof useEditor>

/** A state that Undo can return to. */
interface Step extends Edit {
  /** The drawing that the tries are compared with. */
  readonly start: DrawnRun
  readonly puzzle?: Puzzle | undefined
}

interface Try extends Pick<Outcome, 'live' | 'duplicates' | 'hops'> {
  readonly key: string
  readonly label: string
  readonly reached: number
  readonly step: Step
}

const maxTries = 5

/** Holds the drawing that's being edited, with its history, its earlier results, and its puzzle. */
export function useEditor(initial: DrawnRun, isActive = ref(true), initialPuzzle?: Puzzle) {
  const steps = shallowRef<readonly Step[]>([firstStep(initial, '', initialPuzzle)])
  const step = computed(() => steps.value.at(-1)!)
  const run = computed(() => step.value.run)
  const player = useDrawnRun(run, isActive)
  const firstTool = initialPuzzle?.tool ?? 'crash'
  const tool = ref<Tool>(firstTool)
  /** What the last action did, for screen readers. */
  const note = ref('')
  /** A message that replaces the tool's hint until the next action. */
  const notice = ref<string>()
  watch(tool, () => (notice.value = undefined))

  function push(next: Step): void {
    steps.value = [...steps.value, next]
    note.value = next.note
    notice.value = undefined
  }

  function apply(edit: Edit): void {
    if (edit.run === run.value) notice.value = edit.note
    else push({ ...step.value, newLink: undefined, ...edit })
  }

  function open(start: DrawnRun, title: string, puzzle?: Puzzle): void {
    push(firstStep(start, title, puzzle))
    tool.value = puzzle?.tool ?? (start.nodes.length === 0 ? 'add' : tool.value)
  }

  function undo(): void {
    if (steps.value.length === 1) return
    steps.value = steps.value.slice(0, -1)
    note.value = strings.edits.undone
    notice.value = undefined
  }

  const allTries = shallowRef<readonly Try[]>([])
  const tries = computed(() => allTries.value.filter((each) => each.step.start === step.value.start))
  watch([player.outcome, step], ([outcome]) => {
    if (outcome === undefined) return
    const { deliveries, live, duplicates, hops } = outcome
    const key = resultKey(run.value)
    const label = labelOf(run.value, step.value.start)
    const latest = { key, label, reached: deliveries.size, live, duplicates, hops, step: step.value }
    const index = tries.value.findIndex((each) => each.key === key)
    allTries.value = index < 0 ? [...tries.value, latest].slice(-maxTries) : tries.value.with(index, latest)
  })

  function startOver(): void {
    steps.value = [firstStep(initial, '', initialPuzzle)]
    allTries.value = []
    tool.value = firstTool
    note.value = strings.edits.startedOver
    notice.value = undefined
  }

  return {
    step,
    run,
    player,
    tool,
    note,
    notice,
    tries,
    ...useVerdict(step, player),
    canUndo: computed(() => steps.value.length > 1),
    apply,
    open,
    undo,
    startOver,
    restore: ({ step: tried, label }: Try) => push({ ...tried, note: strings.edits.restored(label) }),
    leavePuzzle: () => push({ ...step.value, puzzle: undefined, note: '' }),
  }
}

/** A link can open a puzzle that's half done. The copy makes each attempt a new start, which clears the tries. */
function firstStep(run: DrawnRun, note: string, puzzle: Puzzle | undefined): Step {
  return { run, start: puzzle ? { ...puzzle.start } : run, puzzle, note }
}

/** Checks the puzzle after each run, in the player's worker. The next run rejects a pending one, which ends its check. */
function useVerdict(step: Readonly<Ref<Step>>, player: DrawnPlayer) {
  const checked = shallowRef<{ readonly step: Step; readonly verdict: Verdict | undefined }>()
  watch([step, player.isRunning], async ([current, isRunning], _, onCleanup) => {
    if (isRunning) return
    let isStale = false
    onCleanup(() => (isStale = true))
    const simulate = (run: DrawnRun): Promise<Outcome> =>
      isStale ? Promise.reject(new Superseded()) : player.simulate(run)
    const verdict = await checkPuzzle(current.puzzle ?? puzzles[0]!, current.run, simulate).catch((error: Error) => ({
      isSolved: false,
      text: error.message,
    }))
    // The card offers the first puzzle, so a user may solve it without having started it.
    if (!isStale) checked.value = { step: current, verdict: current.puzzle || verdict.isSolved ? verdict : undefined }
  })
  /** A verdict outlasts only the edits that can't affect it, such as moving a node. */
  const stillHolds = ({ puzzle, run }: Step): boolean =>
    puzzle === step.value.puzzle && resultKey(run) === resultKey(step.value.run)
  return {
    verdict: computed(() => (checked.value && stillHolds(checked.value.step) ? checked.value.verdict : undefined)),
    isChecking: computed(() => checked.value?.step !== step.value),
  }
}
