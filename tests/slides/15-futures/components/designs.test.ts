/** The slide that runs what `labs/15-design/designs.ts` chooses. */
import { findScenario } from '@peerlab/engine'
import { explain, judgeTask, LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { briefs } from '../../../../labs/15-design/contract/briefs.ts'
import { contract } from '../../../../labs/15-design/contract/index.ts'
import { beginningOf, briefOf, designFrom, shownOf } from '../../../../slides/15-futures/components/designs.ts'
import { solutionOf } from '../../../support/solutions.ts'

const [valley] = briefs
const linkFor = (value: string) => designFrom(valley!, { ok: true, value })

test.each(briefs.map((brief) => [brief.id, brief] as const))('%s: its design runs in its place', async (id, brief) => {
  const reply = new LocalSubject(await solutionOf('15-design')).call('design', [id])
  const { spec, problem } = designFrom(brief, reply)
  expect(problem).toBeUndefined()
  expect(spec.parameters).toMatchObject(brief.given)
  expect(spec.parameters).not.toEqual(beginningOf(brief).parameters)
  expect(briefOf(spec)).toBe(brief)
  // On the slide somebody may change what the brief gives, and it is the same brief.
  expect(briefOf({ ...spec, parameters: { ...spec.parameters, latency: 7 } })).toBe(brief)
})

test('what fails in a check is the run on the slide', async () => {
  const link = 'peerlab:gossip?seed=5;style=flood'
  const task = contract.tasks(publicDraw).find(({ id }) => id === valley!.id)!
  const verdict = await judgeTask(task, async () => new LocalSubject({ design: () => link }))
  if (verdict.status === 'passed') expect.fail('a flood costs too much here')
  expect(linkFor(link).spec, explain(verdict.finding, '15-design')).toEqual(verdict.finding.spec)
})

test.each([
  ['', /^$/],
  ['a server', /^No design for valley: "a server" is not a link to a run.*Expected: the link of a run of gossip\.$/],
  ['peerlab:hello?seed=1', /it is a run of hello/],
  ['peerlab:gossip?seed=1;loss=0', /the link has loss=0\. Expected: loss to be 0\.3/],
])('without a design the run is that of the brief, and a message says why: "%s"', (link, says) => {
  const { spec, problem } = linkFor(link)
  expect(spec).toEqual(beginningOf(valley!))
  expect(problem).toMatch(says)
})

test.each(briefs.map(({ id, scenario, free }) => [id, scenario, free] as const))(
  '%s: the slide shows measures of its scenario, and controls of what a design chooses',
  (id, scenario, free) => {
    const { headline, costs, controls } = shownOf[id]!
    const measures = findScenario(scenario).measures.map(({ name }) => name)
    expect(measures).toEqual(expect.arrayContaining([headline, ...costs]))
    expect(free).toEqual(expect.arrayContaining([...controls]))
  },
)
