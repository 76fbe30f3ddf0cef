import fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import { readLabText } from '../../../cli/labs/read-lab-text.ts'
import { hintName } from '../../../course/labs/text/hint.ts'
import { gossip } from '../support/class.ts'
import { fakeGrader, type FakeResult } from '../support/fake-grader.ts'
import { progress } from '../support/workspace.ts'
import { failing, ids, setUpWatching, watching } from '../support/watching.ts'

setUpWatching()

interface Model {
  task: number
  hintsSeen: number
  shownHint?: number | undefined
  isPaging: boolean
}
type Press = ReturnType<typeof watching>['after']

let found: FakeResult
const { tasks } = readLabText(gossip, 'ts')
const hintCount = ({ task }: Model): number => tasks[task]!.hints.length
const nextHint = (model: Model): number =>
  ((model.shownHint ?? model.hintsSeen % hintCount(model)) + 1) % (hintCount(model) + 1)

const steps: Record<string, (model: Model, press: Press) => Promise<string[]>> = {
  hint(model, press) {
    model.shownHint = nextHint(model)
    model.hintsSeen = Math.max(model.hintsSeen, model.shownHint)
    model.isPaging = false
    return press('h')
  },
  togglePages(model, press) {
    model.isPaging = !model.isPaging
    return press(model.isPaging ? 'm' : 'b')
  },
  pasteAndCheck(model, press) {
    model.isPaging = false
    return press('\u001b[200~hq\u001b[201~r')
  },
  passTask(model, press) {
    Object.assign(model, { task: model.task + 1, hintsSeen: 0, shownHint: undefined, isPaging: false })
    found = failing(model.task)
    return press('r')
  },
  hintInBrowser(model, press) {
    model.hintsSeen++
    progress.update(gossip.id, (before) => ({ ...before, hints: { [ids[model.task]!]: model.hintsSeen } }))
    return press(() => vi.advanceTimersByTime(200))
  },
}

const command = fc.constantFrom(...Object.keys(steps)).map((step): fc.AsyncCommand<Model, Press> => ({
  check: (model) => step !== 'hintInBrowser' || model.hintsSeen < hintCount(model),
  async run(model, press) {
    const screen = (await steps[step]!(model, press)).at(-1)
    const number = nextHint(model)
    const hintKey = `h ${number === 0 ? 'task text' : hintName(tasks[model.task]!.hints, number - 1)}`
    expect(screen).toContain(`Task ${model.task + 1} of`)
    expect(screen).toContain(model.isPaging ? 'Page 1 of' : hintKey)
    expect(progress.of(gossip.id).hints[ids[model.task]!] ?? 0).toBe(model.hintsSeen)
  },
  toString: () => step,
}))

test('shows the right task, hint, and page after any sequence of keys, checks, and hints from the browser', async () => {
  fakeGrader(() => found)
  const property = fc.asyncProperty(fc.commands([command], { maxCommands: 9, size: 'max' }), async (commands) => {
    progress.update(gossip.id, () => ({ passed: [], hints: {} }))
    found = failing(0)
    const { after, quit } = watching({ isTTY: true })
    await after()
    const model: Model = { task: 0, hintsSeen: 0, isPaging: false }
    await fc.asyncModelRun(() => ({ model, real: after }), commands).finally(quit)
  })
  await fc.assert(property, { seed: 1, numRuns: 10 })
})
