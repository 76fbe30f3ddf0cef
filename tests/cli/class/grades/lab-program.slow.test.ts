import { rmSync } from 'node:fs'
import { expect, it } from 'vitest'
import { ClassRuns, questionIds, questionsIn } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { call } from '../../support/peerlab.ts'
import { codeFromHints } from '../../support/sample-sheets.ts'

const code = codeFromHints('03-gossip')
const helper = 'export const fanout = 3'

it('asks about an overwritten upload that may only have had its helper in the wrong place', async () => {
  const ids = ['ann', 'bob', 'cem']
  const runs = new ClassRuns(['id', ...ids].join('\n'))
  const grade = (day: number, files: Record<string, string>) => {
    rmSync(runs.path('in'), { recursive: true, force: true })
    writeFiles(runs.path('in'), files)
    writeFiles(runs.path(''), {
      'times.csv': ['id,handed_in', ...ids.map((id) => `${id},2026-02-${day} 10:00`)].join('\n'),
      'class.yaml': `roster: roster.csv
timeZone: UTC
late: { rate: 10%/day }
assignments:
  week: { labs: [03-gossip], due: 2026-02-10, submissions: in, roster: times.csv }`,
    })
    return call(['class', 'grade', runs.path('class.yaml'), '--as-of', '2026-03-01'])
  }
  // Two files could be the helper, so Peerlab moves neither, just as earlier versions never did. Cem forgot his.
  await grade(10, {
    'ann/gossip.ts': `import './lib/utils.ts'\n${code}`,
    'ann/a/utils.ts': helper,
    'ann/b/utils.ts': helper,
    'bob/src/gossip.ts': `import './utils.ts'\n${code}`,
    'bob/a/utils.ts': helper,
    'bob/b/utils.ts': helper,
    'cem/gossip.ts': `import './utils.ts'\n${code}`,
  })
  const { stderr } = await grade(12, Object.fromEntries(ids.map((id) => [`${id}/gossip.ts`, code])))
  expect(questionsIn(stderr)).toEqual([
    {
      heading: "week: An overwritten upload didn't load, but one of its helpers may only be in the wrong place.",
      items: [expect.stringMatching(/^ann: upload/), expect.stringMatching(/^bob: upload/)],
    },
  ])
  const { cem } = runs.byId('week')
  expect(Number(cem)).toBeGreaterThan(0)
  expect(runs.byId('week')).toEqual({ ann: '', bob: '', cem })
  await runs.answer(questionIds(stderr)[0])
  expect(runs.byId('week')).toEqual({ ann: cem, bob: cem, cem })
})
