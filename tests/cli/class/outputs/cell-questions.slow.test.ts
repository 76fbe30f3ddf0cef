/** Each class has 20 of 20 for a talk, so a term grade is the mean of 100 and the lab. Ann has 10, Bob 25, and Cem no work. */
import { rmSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { ClassState } from '../../../../cli/class/history/state.ts'
import { changesIn, ClassRuns } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith } from '../../support/graded-class.ts'
import { answer, CanvasClass, questionsIn } from '../../support/platform-class.ts'

it.each([
  ['85', ['92.5', '92.5']],
  ['125', ['112.5', '112.5']],
  ['Needs Grading(50.00)', ['75', '75']],
  ['In Progress', ['55', '50']],
  ['EX', ['100', '100']],
])('asks nothing about "%s", and gives students with and without work the term grades %j', async (entry, expected) => {
  const runs = new CanvasClass()
  const { exitCode } = await runs.gradeWith(entry, '', entry)
  const { ann, cem } = runs.byId('grade')
  expect([exitCode, ann, cem]).toEqual([0, ...expected])
})

it('asks nothing about a 0 for missing work, because we give the same', async () => {
  const runs = new CanvasClass()
  expect([(await runs.gradeWith('', '', '0.00')).exitCode, runs.byId('grade').cem]).toEqual([0, '50'])
})

it('updates the grade that the export showed, however often ours has changed since', async () => {
  const runs = new CanvasClass()
  await runs.gradeWith()
  await runs.gradeWith('10,20,55')
  runs.resubmit()
  await runs.gradeFile()
  const { exitCode } = await runs.gradeWith('10,20,55')
  expect([exitCode, runs.imported().ann, runs.imported('gradebook-canvas.csv').ann]).toEqual([0, '20', '60'])
})

it('asks about an edit that a resubmission has overtaken, but not about one that is still higher', async () => {
  const gradeEdit = async (entry) => {
    const runs = new CanvasClass()
    await runs.gradeWith()
    await runs.gradeWith(entry)
    runs.resubmit()
    return questionsIn(await runs.gradeWith(entry))
  }
  expect(await gradeEdit('15')).toEqual([
    [expect.stringContaining('has changed since'), 'ann: "15" in "Lab 3 (1)", and Peerlab has 20'],
  ])
  expect(await gradeEdit('30')).toEqual([])
})

describe.each([
  {
    topic: 'has an earlier grade',
    prepare: async (runs) => (await runs.gradeWith(), runs.resubmit(), await runs.gradeWith()),
    entry: '10',
    ours: '20',
  },
  {
    topic: 'fewer decimal places',
    prepare: async (runs) => (await runs.gradeWith(), await runs.set('ann', '12.4')),
    entry: '12',
    ours: '12.4',
  },
  { topic: 'has a 0', entry: '0', ours: '10' },
  { topic: "far above the column's points", entry: '126', ours: '10' },
  { topic: 'negative', entry: '-10', ours: '10' },
])('the question about a lab with "$topic"', ({ topic, prepare, entry, ours }) => {
  async function ask() {
    const runs = new CanvasClass()
    await prepare?.(runs)
    return { runs, result: await runs.gradeWith(entry) }
  }

  it("withholds that student's lab and term grade on every run, and nobody else's, until it's kept", async () => {
    const { runs } = await ask()
    const result = await runs.gradeWith(entry)
    expect([result.exitCode, questionsIn(result)]).toEqual([
      1,
      [[expect.stringContaining(topic), `ann: "${entry}" in "Lab 3 (1)", and Peerlab has ${ours}`]],
    ])
    expect([runs.byId('week').ann, runs.byId('grade').ann]).toEqual(['', ''])
    expect([runs.imported(), runs.imported('gradebook-canvas.csv')]).toEqual([
      { bob: '25' },
      { bob: '62.5', cem: '50' },
    ])
    await answer(runs, result, 'keep')
    const { exitCode } = await runs.gradeWith(entry)
    expect([exitCode, runs.byId('week').ann, runs.imported().ann]).toEqual([0, entry, undefined])
  })

  it.each([
    ['replace', (runs, result) => answer(runs, result, 'replace'), ours],
    ['class set', (runs) => runs.set('ann', '70'), '70'],
  ])('stays answered after "%s"', async (_, respond, counted) => {
    const { runs, result } = await ask()
    await respond(runs, result)
    const { exitCode } = await runs.gradeWith(entry)
    expect([exitCode, runs.byId('week').ann, runs.imported().ann]).toEqual([0, counted, counted])
  })
})

describe("an entry that was there before an imported grade's", () => {
  it.each([
    ['keep', '75', undefined],
    ['replace', '100', '20'],
  ])('raises a question, which "%s" answers', async (word, counted, imported) => {
    const runs = new CanvasClass()
    const result = await runs.gradeWith(',15', ',20.00')
    expect(questionsIn(result)).toEqual([
      ['talk: Your files and the platform have different grades.', 'ann: "15" in "talk (2)", and Peerlab has 20'],
    ])
    await answer(runs, result, word)
    const { exitCode } = await runs.gradeFile()
    const file = 'talk/gradebook-canvas.csv'
    expect([exitCode, runs.byId('talk').ann, runs.imported(file).ann]).toEqual([0, counted, imported])
  })

  it('counts without a question if it is an excusal', async () => {
    const runs = new CanvasClass()
    expect([(await runs.gradeWith(',EX')).exitCode, runs.byId('grade').ann]).toEqual([0, '10'])
  })

  it('counts without a question if our files have no grade, as after a make-up', async () => {
    const runs = new CanvasClass({ talks: 'bob,20\ncem,20' })
    expect([(await runs.gradeWith(',16')).exitCode, runs.byId('grade').ann]).toEqual([0, '45'])
  })
})

describe('a question that has no "replace"', () => {
  it.each([
    ["isn't points or an excusal", {}, ['F'], 'ann: "F" in "Lab 3 (1)", and Peerlab has 10', '55'],
    ["isn't points or an excusal", {}, ['75.00%'], 'ann: "75.00%" in "Lab 3 (1)", and Peerlab has 10', '55'],
    [
      'excuses the student',
      { week: 'excused: [ann]' },
      ['40'],
      'ann: "40" in "Lab 3 (1)", and Peerlab has no grade',
      '100',
    ],
    [
      'Peerlab has no work',
      {},
      ['', '', 'Needs Grading'],
      'cem: "Needs Grading" in "Lab 3 (1)", and Peerlab has no grade',
      '50',
    ],
    [
      'has a 0',
      { week: 'extensions: { cem: 2027-06-01 }' },
      ['', '', '0'],
      'cem: "0" in "Lab 3 (1)", and Peerlab has no grade',
      '50',
    ],
  ])('says "%s" given %j and %j, until it is answered with "keep"', async (topic, options, rows, line, grade) => {
    const runs = new CanvasClass(options)
    const id = line.slice(0, 3)
    const result = await runs.gradeWith(...rows)
    expect([questionsIn(result), runs.byId('grade')[id]]).toEqual([[[expect.stringContaining(topic), line]], ''])
    await expect(answer(runs, result, 'replace')).rejects.toThrow(`"replace" doesn't answer this question.`)
    await answer(runs, result, 'keep')
    expect([(await runs.gradeFile()).exitCode, runs.byId('grade')[id], runs.imported()[id]]).toEqual([
      0,
      grade,
      undefined,
    ])
  })

  it('returns if the entry changes', async () => {
    const runs = new CanvasClass()
    await answer(runs, await runs.gradeWith('F'), 'keep')
    expect((await runs.gradeWith('D')).exitCode).toBe(1)
  })

  it('ends with a manual grade if the submission was never downloaded', async () => {
    const runs = new CanvasClass()
    await runs.gradeWith('', '', 'Needs Grading')
    await runs.set('cem', '30')
    expect([(await runs.gradeFile()).exitCode, runs.imported().cem]).toEqual([0, '30'])
  })
})

it('takes "N/A" for an excusal, unless everyone has it, because Canvas is then hiding the grades', async () => {
  const runs = new CanvasClass()
  expect([(await runs.gradeWith('N/A')).exitCode, runs.byId('grade').ann]).toEqual([0, '100'])
  const questions = questionsIn(await runs.gradeWith('N/A', 'N/A', 'N/A'))
  expect(questions.map((lines) => lines.map((line) => line.split(':')[0]))).toEqual([['week', 'ann', 'bob', 'cem']])
})

it('still recognizes our grade after an unknown entry, which even --replace-grades leaves alone', async () => {
  const runs = new CanvasClass()
  await runs.gradeWith()
  await answer(runs, await runs.gradeWith('F'), 'keep')
  await runs.gradeFile(undefined, { replaceGrades: true })
  expect(runs.imported()).toEqual({ bob: '25' })
  runs.resubmit()
  await runs.gradeWith('10.00')
  expect(runs.imported()).toEqual({ ann: '20', bob: '25' })
})

it("names every changed grade after a run in which the platform's entries left a lab without scores", async () => {
  const runs = new CanvasClass()
  await runs.gradeWith('EX', 'EX', 'EX')
  expect(changesIn(await answer(runs, await runs.gradeWith(), 'keep')).slice(0, 2)).toEqual([
    'ann: 100 → 55 (03-gossip: no grade → 10)',
    'bob: 100 → 62.5 (03-gossip: no grade → 25)',
  ])
})

it("asks about a number that doesn't count because its assignment has no download yet", async () => {
  const runs = new CanvasClass()
  const result = await runs.gradeWith('', ',,,,70')
  expect(questionsIn(result)).toEqual([[expect.stringMatching(/^next: .* has a download/), 'bob']])
  expect(runs.byId('grade')).toEqual({ ann: '55', bob: '', cem: '50' })
  expect((await answer(runs, result, 'keep')).output).not.toContain('question')
})

it('asks again about a kept 0 once the student submits', async () => {
  const runs = new CanvasClass({ week: 'extensions: { cem: 2027-06-01 }' })
  await answer(runs, await runs.gradeWith('', '', '0'), 'keep')
  writeFiles(runs.path('work'), { 'cem/gossip.ts': gossipWith('deliver') })
  expect((await runs.gradeFile()).exitCode).toBe(1)
})

it("doesn't let a manual grade overwrite the student's edit of another grade", async () => {
  const runs = new CanvasClass()
  await runs.gradeWith()
  await runs.set('ann', '70')
  writeFiles(runs.path(''), { 'talks.csv': 'id,grade\nann,16\nbob,20\ncem,20' })
  await runs.gradeFile()
  expect(questionsIn(await runs.gradeWith(',20'))).toEqual([
    [expect.stringContaining('an earlier grade'), 'ann: "20" in "talk (2)", and Peerlab has 16'],
  ])
})

it("keeps a withheld lab's points out of the student's report", async () => {
  const runs = new CanvasClass()
  await runs.gradeWith('0')
  expect(['ann', 'bob'].map((id) => runs.read(`reports/${id}.md`).includes('of 100 points'))).toEqual([false, true])
})

describe("the term grade's cell", () => {
  it.each([
    ['53', ['fewer decimal places']],
    ['53.00', ['has changed since']],
  ])('with "%s" only raises a question once our 52.5 has changed', async (entry, topics) => {
    const runs = new CanvasClass()
    await runs.gradeWith('5')
    expect((await runs.gradeWith(`5,,${entry}`)).exitCode).toBe(0)
    const headings = questionsIn(await runs.gradeWith(`90,,${entry}`)).map(([heading]) => heading)
    expect(headings).toEqual(topics.map((topic) => expect.stringContaining(topic)))
  })

  it("heads the report if it's edited, so that the two don't disagree", async () => {
    const runs = new CanvasClass({ top: 'letters: { A: 60, F: 0 }' })
    await runs.gradeWith(',,60')
    expect(runs.read('reports/ann.md').replaceAll('\\', '')).toContain('60% (A), which the instructor changed from 55%')
  })

  it("isn't overwritten if the instructor's edit happens to be in a file that was never imported", async () => {
    const runs = new CanvasClass()
    await runs.gradeWith('20')
    await runs.gradeWith('19')
    const result = await runs.gradeWith('19,,60')
    expect(questionsIn(result)).toEqual([
      [
        expect.stringMatching(/^Term grade: .* an earlier grade/),
        'ann: "60" in "Term grade (3)", and Peerlab has 59.5',
      ],
    ])
    await answer(runs, result, 'keep')
    expect(runs.imported('gradebook-canvas.csv')).toEqual({ bob: '62.5', cem: '50' })
  })
})

it('withholds only the letters if their column has no points, which hides edits', async () => {
  const runs = new CanvasClass({ top: 'letters: { A: 60, F: 0 }' })
  const gradeWith = (...rows) => (runs.setRoster(CanvasClass.export(rows, '100,20,100,0,100')), runs.gradeFile())
  await gradeWith()
  const result = await gradeWith(',,,0.00')
  expect(questionsIn(result)).toEqual([
    [expect.stringContaining('worth 0 points'), 'ann: "0.00" in "Letter grade (4)", and Peerlab has F'],
  ])
  expect([runs.byId('grade').ann, runs.imported('letters-canvas.csv')]).toEqual(['55', { bob: 'A', cem: 'F' }])
  await answer(runs, result, 'keep')
  expect(runs.imported('letters-canvas.csv')).toEqual({ ann: 'F', bob: 'A', cem: 'F' })
})

describe.each([
  ['Grade,Maximum grade,Grade can be changed,Last modified (grade)', 'Yes', 'No'],
  ['Bewertung,Bestwertung,Bewertung kann geändert werden,Zuletzt geändert (Bewertung)', 'Ja', 'Nein'],
])('a grade that Moodle has locked in %s', (header, yes, no) => {
  it.each([
    ['keep', (runs, result) => answer(runs, result, 'keep'), '10'],
    ['class set', (runs) => runs.set('bob', '100'), '100'],
  ])('counts after "%s", but gets no row, which Moodle would skip', async (_, respond, score) => {
    const runs = new ClassRuns(`ID,${header}\nann,,100,${yes},-\nbob,,100,${no},-`)
    const result = await runs.grade('work', {
      'ann/gossip.ts': gossipWith('spread'),
      'bob/gossip.ts': gossipWith('deliver'),
    })
    expect([questionsIn(result), runs.scores]).toEqual([
      [[expect.stringContaining('overridden or locked'), 'bob: nothing in the worksheet, and Peerlab has 10']],
      { ann: '15', bob: '' },
    ])
    await respond(runs, result)
    expect([(await runs.grade('work')).exitCode, runs.scores.bob]).toEqual([0, score])
    expect(runs.column('gradebook-moodle.csv', 'ID')).toEqual(['ann'])
  })
})

describe("an edit that only the class's export has", () => {
  it.each([
    ['keep', (runs, result) => answer(runs, result, 'keep'), '10'],
    ['class set', (runs) => runs.set('ann', '80'), '80'],
  ])('keeps the student out of the assignment\'s import until "%s"', async (_, respond, grade) => {
    const runs = new CanvasClass({ week: 'roster: week.csv' })
    writeFiles(runs.path(''), { 'week.csv': CanvasClass.export([]) })
    const result = await runs.gradeWith('80', '25.00')
    expect([questionsIn(result), runs.imported()]).toEqual([
      [[expect.stringContaining('Another of your exports'), 'ann: "80" in roster.csv, and Peerlab has 10']],
      { bob: '25' },
    ])
    await respond(runs, result)
    expect([(await runs.gradeFile()).exitCode, runs.imported()]).toEqual([0, { ann: grade, bob: '25' }])
  })
})

it("refuses a manual grade without the files, while an earlier release's class has an unclear column", async () => {
  const runs = new CanvasClass()
  await runs.gradeWith()
  const state = ClassState.open(runs.path('grades/class.sqlite'))
  const stored = JSON.stringify(state.read()).replaceAll('Lab 4 (5)', 'Gossip (5)')
  const term = JSON.parse(stored, (key, value) => (key === 'targets' ? undefined : key === 'exported' ? [] : value))
  state.store(term)
  state.close()
  rmSync(runs.path('roster.csv'))
  await expect(runs.set('bob', '50')).rejects.toThrow(`the column for 03-gossip is "Lab 3 (1)" or "Gossip (5)".`)
})
