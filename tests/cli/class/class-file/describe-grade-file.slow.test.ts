import { expect, it } from 'vitest'
import { ClassRuns, questionIds, questionsIn } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'

async function importTalks(text: string, entry = '') {
  const runs = new ClassRuns('id\nann\nbob')
  writeFiles(runs.path(''), { 'talks.csv': text })
  const { output } = await runs.gradeFile(
    `roster: roster.csv\nassignments:\n  talk: { grades: talks.csv, outOf: 20, ${entry} }`,
  )
  return { runs, output }
}

it.each([
  ['id,grade,Max Points\nann,18,18\nbob,9,18', 'grade'],
  ['id,grade\nPoints Possible,18\nann,18\nbob,9', 'grade'],
  ['id,Score /18\nann,18\nbob,9', 'Score /18'],
  ['Student,ID,Section,Talk (8)\n,,,Manual Posting\nPoints Possible,,,18\nAnn,ann,A,18\nBob,bob,A,9', 'Talk (8)'],
])('asks about the other maximum in %j', async (text, column) => {
  const { runs, output } = await importTalks(text, `column: ${column}`)
  expect(questionsIn(output)).toEqual([
    { heading: `talks.csv: "${column}" is out of 18 there, but talk has "outOf: 20".`, items: ['ann, bob'] },
  ])
  expect(runs.byId('talk')).toEqual({ ann: '', bob: '' })
  await runs.answer(questionIds(output)[0])
  expect(runs.byId('talk')).toEqual({ ann: '90', bob: '45' })
})

it.each(['Quiz 10/14', 'HTTP/2', 'Score /20'])('finds no other maximum in the header %j', async (header) => {
  const { runs } = await importTalks(`id,${header}\nann,12\nbob,9`)
  expect(runs.byId('talk')).toEqual({ ann: '60', bob: '45' })
})

const withBonus = 'id,Points,Bonus,Total\nann,12,2,14\nbob,9,0,9'

it('asks which column counts if another may have the total', async () => {
  const { runs, output } = await importTalks(withBonus)
  expect(questionsIn(output)).toEqual([
    {
      heading: 'talks.csv: The grades may be in "Points", but the file also has numbers in "Bonus" and "Total".',
      items: ['ann, bob'],
    },
  ])
  expect(runs.byId('talk')).toEqual({ ann: '', bob: '' })
})

it('asks about a column in any language whose numbers are close to the grades', async () => {
  const { output } = await importTalks('id,Points,Ergebnis\nann,12,14\nbob,9,8')
  expect(questionsIn(output)).toMatchObject([{ heading: expect.stringContaining('has numbers in "Ergebnis"') }])
})

it.each([
  ['Grade [18]', 18],
  ['Punkte (von 18)', 18],
  ['Grade (/18 points max)', 18],
  ['Grade (%)', 100],
])('finds that the header %j is out of %i', async (header, max) => {
  const { output } = await importTalks(`id,${header}\nann,12\nbob,9`)
  expect(questionsIn(output)).toMatchObject([{ heading: expect.stringContaining(`is out of ${max} there`) }])
})

it.each([
  ['the class file names the column', withBonus, 'column: Points'],
  ['the total is the same', 'id,Points,Bonus,Total\nann,12,0,12\nbob,9,,9', ''],
  ["the other numbers aren't a total", 'id,Points,Room\nann,12,4\nbob,9,7', ''],
])("doesn't ask which column counts if %s", async (_, text, entry) => {
  expect((await importTalks(text, entry)).runs.byId('talk')).toEqual({ ann: '60', bob: '45' })
})
