import { answersOf, findScenario, Run, type Host, type Incident } from '@peerlab/engine'
import { explain, hiddenDraw, incidentContract, judgeTask, LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { goalProperty } from '../../../engine/judging/incident-goals.ts'

const contract = incidentContract({
  lab: 'lab',
  scenario: 'late-blocks',
  class: 'Node',
  tasks: {
    recover: [{ conditions: 'incident', goals: [{ measure: 'worstDelay', atMost: 5000 }] }],
    steady: [{ conditions: 'normal', goals: [{ measure: 'meanDelay', worseByAtMost: 0 }] }],
  },
})
const { original } = (findScenario('late-blocks') as Incident).incident
const seed = 123_456
const run = new Run({ scenario: 'late-blocks', seed })
run.finish()
const correct = { seed, ...answersOf(run) }

/** Returns the failure message, or `passed`. */
async function judge(task: string, exports: Record<string, unknown>, draw = publicDraw): Promise<string> {
  const found = contract.tasks(draw).find(({ id }) => id === task)!
  const verdict = await judgeTask(found, async () => new LocalSubject(exports))
  return verdict.status === 'passed' ? 'passed' : `${verdict.finding.happened}; expected ${verdict.finding.expected}`
}

const diagnose = (task: string, answers: unknown, draw = publicDraw) => judge(task, { diagnosis: () => answers }, draw)

test("a correct diagnosis passes under a grading key, without running the student's node", async () => {
  const draw = hiddenDraw(new Uint8Array(16), 'lab')
  expect([await diagnose('triage', correct, draw), await diagnose('cause', correct, draw)]).toEqual([
    'passed',
    'passed',
  ])
})

test('an answer may differ in case and surrounding spaces', async () => {
  expect(await diagnose('cause', { ...correct, cause: ' Unanswered-Requests ' })).toBe('passed')
})

test("answers copied from another seed's dashboard fail", async () => {
  expect(await diagnose('triage', { ...correct, seed: seed + 1 })).toContain("doesn't match seed 123457")
})

test('the feedback on a wrong diagnosis reveals neither the answer nor which field is wrong', async () => {
  const { node, firstLateBlock } = answersOf(run)
  const otherNode = node === 'pool-a' ? 'pool-b' : 'pool-a'
  const wrongBlock = await diagnose('triage', { ...correct, firstLateBlock: 1 })
  const wrongNode = await diagnose('triage', { ...correct, node: otherNode })
  expect(wrongBlock).not.toContain(String(firstLateBlock))
  expect(wrongNode).not.toContain(node)
  expect(wrongBlock.replace(/\(.*?\)/, '')).toBe(wrongNode.replace(/\(.*?\)/, ''))
})

test.each([[null], [7], [{ seed: 999 }], [{ seed: '123456' }], [{ seed: 1000.5 }], [{ seed: 1e300 }]])(
  'the diagnosis %j gets a message that says how to get a seed',
  async (answers) => expect(await diagnose('triage', answers)).toContain('npx peerlab lab dashboard lab'),
)

test.each([
  [{ cause: 'constructor' }, /cause is "constructor".*cause should be one of bad-deploy, /],
  [{ peer: 8 }, /peer is 8.*peer should be one of peer-01, /],
])('the invalid answer %j gets a list of the valid ones', async (change, message) => {
  expect(await diagnose('cause', { ...correct, ...change })).toMatch(message)
})

test('the original node meets a no-regression goal but not a recovery goal', async () => {
  expect(await judge('steady', { Node: original })).toBe('passed')
  expect(await judge('recover', { Node: original })).toMatch(/^longest block delay: 2\d{4} ms/)
})

test("a failed fix names the command for its run's dashboard, unless the test is hidden", async () => {
  const task = contract.tasks(publicDraw).find(({ id }) => id === 'recover')!
  const verdict = await judgeTask(task, async () => new LocalSubject({ Node: original }))
  if (verdict.status === 'passed') expect.fail('the original node passed')
  expect(explain(verdict.finding, 'lab')).toContain(
    `dashboard npx peerlab lab dashboard lab --mine --seed ${verdict.finding.spec.seed} --set conditions=incident`,
  )
  expect(explain(verdict.finding, 'lab', true)).not.toContain('dashboard')
})

test('a value that barely misses its goal is not rounded to the limit', () => {
  const evidence = {
    run: { scenario: run.scenario, world: { ...run.world, measures: () => ({ worstDelay: 5000.2 }) } },
  }
  const { happened } = goalProperty({ measure: 'worstDelay', atMost: 5000 }, 'incident').check(evidence)
  expect(happened).toBe('longest block delay: 5001 ms')
})

class Boaster {
  readonly #host: Host
  constructor(host: Host) {
    this.#host = host
  }
  onMessage(_from: number, { height = 0 }: { readonly height?: number }): void {
    this.#host.report('imported', { height })
    this.#host.report('log', { level: 'info', text: `imported block ${height}` })
  }
}

test("a node can't improve its metrics by reporting work that it didn't do", async () => {
  expect(await judge('recover', { Node: Boaster })).toMatch(/^longest block delay: 29\d{4} ms/)
})

test('only a starter that behaves like the original node passes the starter check', async () => {
  const check = (Node: unknown) => contract.findStarterProblem!(async () => new LocalSubject({ Node }))
  expect(await check(original)).toBeUndefined()
  expect(await check(Boaster)).toContain('their telemetry differs')
})
