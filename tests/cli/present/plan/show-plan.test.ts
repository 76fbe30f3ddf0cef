import { expect, test } from 'vitest'
import { dirWith } from '../../support/class.ts'
import { expectCommands } from '../../support/commands.ts'
import { builtInPlans } from '../../../../cli/present/plan/find-plan.ts'
import { call } from '../../support/peerlab.ts'

const meetup = `title: Gossip night
starts: 18:30
minutes: 45
agenda:
  - slides: welcome.md
  - module: 3
    only:
      - {slide: ttl, title: Hop limits, minutes: 9, optional: yes, notes: "- **NEXT** One.\\n- **NEXT** Two."}
      - {slide: flooding, title: Tell *everyone*, minutes: 1.5}
  - {break: 7.5, title: Pizza}
  - {lab: 03-gossip, minutes: 20}
  - break: 5
  - {module: 4, title: Forks, only: [{slide: fork-choice, title: Two chains, minutes: 3}]}
  - questions: 4
`

test('the plan commands print a timetable with its warnings, and copy a built-in plan', async () => {
  const dir = dirWith({
    'meetup.yaml': meetup,
    'welcome.md': '# Welcome\n\n---\nminutes: 2\n---\n\n# Our sponsors',
    'short.yaml': 'minutes: 9\nagenda: [break: 5]',
    'longer.yaml': 'agenda: [plan: short.yaml, questions: 1]',
  })
  await expectCommands(import.meta.dirname, 'plan.txt', dir)
})

test('"plan list" has a length for every built-in plan, and a gap after the main ones', async () => {
  const { stdout } = await call(['plan', 'list'])
  expect(stdout.match(/^\S+(?= +\d+:\d\d +\S)/gm)).toEqual(builtInPlans().map(({ id }) => id))
  expect(stdout).toMatch(/^Plan +Length +Title\nlecture [^]*\ntwo-day .*\n\ncapstone /)
})
