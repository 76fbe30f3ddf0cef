import { describe, expect, it } from 'vitest'
import { questionIds, questionsIn } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { onTime, strong, weak, WeekRuns } from '../../support/week-runs.ts'

const uploads = { 'ann/gossip.ts': onTime(strong), 'bob/gossip.ts': onTime(weak) }

describe("a date in the class's roster", () => {
  it.each([
    ['extension', 'extension', '2026-11-13'],
    ['submission time', 'handed_in', '2026-11-09 10:00'],
  ])('raises a question as the %s of a late student, but not of one who is on time', async (noun, column, date) => {
    const runs = new WeekRuns()
    const times = 'id,handed_in\nann,2026-11-12 10:00\nbob,2026-11-09 10:00'
    const output = await runs.week(uploads, { roster: `id,${column}\nann,${date}\nbob,${date}`, times })
    expect(questionsIn(output)).toEqual([
      { heading: expect.stringContaining(`a date as the ${noun} of`), items: ['ann'] },
    ])
    expect(runs.weekScores).toEqual(['', '10'])
    await runs.answer(questionIds(output)[0])
    expect(runs.weekScores).toEqual(['20', '10'])
  })

  it('raises none as an extension that ends before the deadline', async () => {
    const runs = new WeekRuns()
    const times = 'id,handed_in\nann,2026-11-12 10:00'
    const output = await runs.week(uploads, { roster: 'id,extension\nann,2026-11-03\nbob,', times })
    expect(output).toContain("Not using the extension in the class's roster for: ann")
    expect(runs.weekScores).toEqual(['20', '10'])
  })
})

describe("a row of an assignment's roster that matches nobody", () => {
  const times = 'id,handed_in\nann,2026-11-09 10:00\nbbo,2026-11-12 10:00'

  it('withholds the students who have no row', async () => {
    const runs = new WeekRuns()
    const output = await runs.week(uploads, { roster: 'id\nann\nbob', times })
    expect(questionsIn(output)).toEqual([{ heading: expect.stringContaining('has no student bbo'), items: ['bob'] }])
    expect(runs.weekScores).toEqual(['25', ''])
  })

  it('withholds nobody if it has nothing that affects a grade', async () => {
    const runs = new WeekRuns()
    await runs.week(uploads, { roster: 'id\nann\nbob', times: times.replace('2026-11-12 10:00', '') })
    expect(runs.weekScores).toEqual(['25', '10'])
  })

  it("withholds nobody if it's from a student who has left", async () => {
    const runs = new WeekRuns()
    await runs.week({ ...uploads, 'bbo/gossip.ts': weak }, { roster: 'id\nann\nbob\nbbo', times })
    await runs.week({}, { roster: 'id\nann\nbob', times })
    expect(runs.weekScores).toEqual(['25', '10'])
  })
})

it.each([
  ['other students', 'cem,Group 1\ndan,Group 1', ['', '', '', '']],
  ['one of the same students', 'ann,Group 1\ncem,Group 1\ndan,Group 1', ['25', '25', '25', '25']],
  ['another name', 'cem,Group 2\ndan,Group 2', ['25', '25', '10', '10']],
])(
  "asks about a later roster's group only if it has an earlier one's name and none of its members (%s)",
  async (_, rows, scores) => {
    const runs = new WeekRuns('id\nann\nbob\ncem\ndan')
    writeFiles(runs.path(''), {
      'a/ann/gossip.ts': strong,
      'b/cem/gossip.ts': weak,
      'a.csv': 'id,group\nann,Group 1\nbob,Group 1',
      'b.csv': `id,group\n${rows}`,
    })
    await runs.gradeFile(
      'roster: roster.csv\nassignments:\n  week: { labs: [03-gossip], submissions: [a, b], roster: [a.csv, b.csv], anyway: true }',
    )
    expect(runs.weekScores).toEqual(scores)
  },
)
