/** Tests the slide that runs the designs from `labs/15-design/designs.ts`. */
import { findScenario } from '@peerlab/engine'
import { explain, judgeTask, LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { briefs } from '../../../../labs/15-design/contract/briefs.ts'
import { contract } from '../../../../labs/15-design/contract/index.ts'
import {
  startingRun,
  briefOf,
  designFrom,
  displayByBrief,
  values,
} from '../../../../slides/15-futures/components/designs.ts'
import { solutionOf } from '../../../support/solutions.ts'

const [valley] = briefs
const designFor = (value: string) => designFrom(valley!, { ok: true, value })

test.each(briefs.map((brief) => [brief.id, brief] as const))(
  'the reference design for %s runs under the conditions that its design brief specifies',
  async (id, brief) => {
    const reply = new LocalSubject(await solutionOf('15-design')).call('design', [id])
    const { spec, problem } = designFrom(brief, reply)
    expect(problem).toBeUndefined()
    expect(spec.parameters).toMatchObject(brief.given)
    expect(spec.parameters).not.toEqual(startingRun(brief).parameters)
    expect(briefOf(spec)).toBe(brief)
    // The run must still match its brief after a viewer changes one of the fixed parameters.
    expect(briefOf({ ...spec, parameters: { ...spec.parameters, latency: 7 } })).toBe(brief)
  },
)

test("the slide shows the same simulation run that the lab's check reports as failing", async () => {
  const link = 'peerlab:gossip?seed=5;style=flood'
  const task = contract.tasks(publicDraw).find(({ id }) => id === valley!.id)!
  const verdict = await judgeTask(task, async () => new LocalSubject({ design: () => link }))
  if (verdict.status === 'passed') expect.fail('flooding should exceed the packet limit')
  expect(designFor(link).spec, explain(verdict.finding, '15-design')).toEqual(verdict.finding.spec)
})

test.each([
  ['', /^$/],
  ['a server', /^Invalid design for valley: .*a link to a run of the gossip scenario.*"a server" is not a link/],
  ['peerlab:hello?seed=1', /the link is for the hello scenario/],
  ['peerlab:gossip?seed=1;loss=0', /keep loss=0\.3, .* the link sets loss=0\. /],
])(
  'the slide falls back to the design brief\'s default run, with an explanation, when the student\'s design is "%s"',
  (link, expectedProblem) => {
    const { spec, problem } = designFor(link)
    expect(spec).toEqual(startingRun(valley!))
    expect(problem).toMatch(expectedProblem)
  },
)

test.each(briefs.map(({ id, scenario, free }) => [id, scenario, free] as const))(
  'the %s slide shows only values that its run has, and has controls only for the adjustable parameters',
  (id, scenario, free) => {
    const { results, controls } = displayByBrief[id]!
    const measures = findScenario(scenario).measures.map(({ name }) => name)
    expect([...measures, ...Object.keys(values)]).toEqual(expect.arrayContaining(results.map(({ value }) => value)))
    expect(free).toEqual(expect.arrayContaining([...controls]))
  },
)
