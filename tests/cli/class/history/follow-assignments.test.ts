import { expect, it } from 'vitest'
import { followAssignments } from '../../../../cli/class/history/follow-assignments.ts'
import { emptyHistory } from '../../../../cli/class/history/history.ts'
import { studentFileName } from '../../../../cli/class/outputs/file-names.ts'
import { errorTextOf, studentOf } from '../../support/class-data.ts'
import { freezeSheets, sheetOf } from '../../support/exam-sheets.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const students = [studentOf('ann', { earlierRows: [{ id: 'old', name: '', email: '' }] }), studentOf('bob')]

/**
 * Parses a class file such as `mid a.csv=12 lab=1; talk t.csv was=demo`. The digits after a file are Ann's and Bob's
 * scores, and a file without them doesn't exist. An assignment with a lab is an exam.
 */
function declare(text: string) {
  return (text.match(/[^;]+/g) ?? []).map((entry) => {
    const [name, file, ...rest] = entry.trim().split(' ')
    const [source, digits] = file.split('=')
    const { lab, was } = Object.fromEntries(rest.map((pair) => pair.split('=')))
    const scores = digits?.split('').map((points, i) => ({ student: students[i].id, points: Number(points) })) ?? null
    return { name, kind: lab ? 'exam' : 'imported', labs: lab ? [lab] : [], max: 9, source, scores, formerly: was }
  })
}

/** Runs one class file after another. Each of the first assignments has a manual grade that names it. */
function follow(files: string[], { isLegacy = false, hasGrades = true, forgets = false } = {}) {
  const out = createTempDir()
  const first = declare(files[0])
  for (const { name, labs } of first.filter(({ kind }) => kind === 'exam'))
    freezeSheets({ out, name }, sheetOf(students[0], 'A', labs))
  const grades = first.map(({ name }) => ({ student: 'ann', lab: name, points: 1, why: name, at: '' }))
  const history = {
    exported: [],
    labScores: { '03-gossip': 5, ...Object.fromEntries(first.map(({ name }, i) => [name, i])) },
  }
  let earlier = {
    settings: { roster: students },
    assignments: forgets ? [] : first.map((each) => (isLegacy ? { ...each, source: undefined } : each)),
    manualGrades: [...(hasGrades ? grades : []), { student: 'ann', lab: '03-gossip', points: 2 }],
    history: {
      ...emptyHistory,
      students: [['ann', { ...history, answers: first.map(({ name }) => ({ grade: name, facts: name })) }]],
      formerStudents: [{ student: studentOf('cem'), manualGrades: hasGrades ? grades : [], history }],
    },
  }
  let notes
  for (const declared of files.slice(1).map(declare)) {
    const followed = followAssignments(earlier, declared, {
      out,
      students,
      readScores: ({ scores }) => scores ?? undefined,
    })
    const assignments = followed.assignments.map((each, i) => ({
      ...each,
      scores: each.mightBe ? null : declared[i].scores,
    }))
    earlier = { ...followed.earlier, assignments }
    notes = followed.messages.map(({ text }) => text)
  }
  return { ...earlier, notes }
}

/** For each assignment, returns the first name of the one whose grade it has, `new`, or its candidates and a `?`. */
function verdicts(...args: Parameters<typeof follow>): string {
  const { assignments, manualGrades } = follow(...args)
  const describe = ({ name, mightBe }): string =>
    mightBe?.map((each) => `${each}?`).join('') ?? manualGrades.find(({ lab }) => lab === name)?.why ?? 'new'
  return assignments.map(describe).join(' ')
}

const graded = 'a a.csv=12 lab=1'
const printed = 'a a.csv lab=1'
const both = `${graded}; b b.csv=34 lab=1`
const retake = 'c c.csv lab=1'

it.each([
  ['an exam is renamed', [graded, 'c a.csv=12 lab=1'], 'a'],
  ['its file is renamed too', [graded, 'c c.csv=12 lab=1'], 'a'],
  ['its labs and one score change too', [graded, 'c c.csv=19 lab=2'], 'a'],
  ['everything but the name changes', [graded, 'a c.csv=99 lab=2'], 'a'],
  ['an exam without answers gets a new name and file', [printed, 'c c.csv lab=1'], 'a'],
  ['an exam without answers gets a new name and labs', [printed, 'c a.csv=12 lab=2'], 'a'],
  ['hand grades are renamed', ['a a.csv=12; b b.csv', 'c c.csv=12; d b.csv'], 'a b'],
  ['two exams are renamed', [both, 'd d.csv=34 lab=1; c c.csv=12 lab=1'], 'b a'],
  ['two exams swap names', [both, 'b a.csv=12 lab=1; a b.csv=34 lab=1'], 'a b'],
  ['they swap names before there are answers', [`${printed}; b b.csv lab=1`, 'b a.csv lab=1; a b.csv lab=1'], 'a b'],
  ['a new exam takes the old name', [graded, 'a new.csv lab=1; c a.csv=12 lab=1'], 'new a'],
  ['a new exam takes the old name and path', [graded, 'a a.csv lab=1; c c.csv=12 lab=1'], 'new a'],
  ['a retake is added', [printed, `${retake}; ${printed}`], 'new a'],
  ['an assignment is added with a copy of the file', ['a a.csv=12', 'c c.csv=12; a a.csv=12'], 'new a'],
  ['an exam is renamed back', [graded, 'c a.csv=12 lab=1', graded], 'a'],
  ['an exam is removed, and returns under another name', [graded, '', '', 'c a.csv=12 lab=1'], 'a'],
  ['hand grades replace an exam of the same name', [graded, 'a a.csv=12'], 'new'],
  ['the exam returns after that', [graded, 'a a.csv=12', 'a a.csv=12', graded], 'a'],
  ['an unrelated assignment is added after a removal', ['a a.csv=12', '', 'c c.csv=34'], 'new'],
  ['only zeros are the same', ['a a.csv=00', 'c c.csv=00'], 'a?'],
  ['two students have swapped scores', ['a a.csv=12', 'c c.csv=21'], 'a?'],
  ['only the path stays', [graded, 'c a.csv=99 lab=2'], 'a?'],
  ['a graded exam gives way to one on the same labs', [graded, retake], 'a?'],
  ['an exam on the same labs follows a removed one', [printed, '', retake], 'a?'],
  ['nothing stays', [printed, 'c c.csv lab=2'], 'a?'],
  ['names and files are both swapped', [both, 'a a.csv=34 lab=1; b b.csv=12 lab=1'], 'a?b? a?b?'],
  ['one exam has the name and file, and another the labs', [printed, `a a.csv lab=2; ${retake}`], 'a? a?'],
  ['nobody answers a question', [printed, 'c c.csv lab=2', 'c c.csv lab=2', 'c c.csv lab=2'], 'a?'],
  ['an unclear change is undone', [graded, retake, graded], 'a'],
  ['the answer is the old name', [graded, retake, `${retake} was=a`, `${retake} was=a`, retake], 'a'],
  ['the answer is "none"', [graded, retake, `${retake} was=none`, `${retake} was=none`, retake], 'new'],
  ['"none" undoes a match', [graded, 'c a.csv=12 lab=1', 'c a.csv=12 lab=1 was=none'], 'new'],
  ['"none" stays while the name changes', [`${graded} was=none`, 'c a.csv=12 lab=1 was=none'], 'a'],
  [
    'the answers to a swap stay in the file',
    [both, ...Array(2).fill('a a.csv=34 lab=1 was=b; b b.csv=12 lab=1 was=a')],
    'b a',
  ],
  [
    'another assignment has the same answer',
    [both, 'c a.csv=12 lab=1 was=a; a b.csv=34 lab=1', 'c a.csv=12 lab=1 was=a; d d.csv lab=2 was=a'],
    'a b',
  ],
  [
    'the answer is a name that another assignment has taken',
    [both, 'b a.csv=12 lab=1; c c.csv lab=2', 'b a.csv=12 lab=1; c c.csv lab=2 was=b'],
    'a b',
  ],
  ['an answer is given a second time', [`${graded} was=a`, retake, `${retake} was=a`], 'a'],
  ['a new exam is added along with the answer', [graded, `${retake} was=a; d d.csv lab=1 was=none`], 'a new'],
  ['the answer outweighs the name', [printed, `${printed}; ${retake} was=a`], 'new a'],
])('identifies the assignments when %s', (_, files, expected) => {
  expect(verdicts(files)).toBe(expected)
})

it.each([
  [[both, 'b a.csv=12 lab=1; a b.csv=34 lab=1'], 'a b'],
  [[`${printed}; b b.csv lab=2`, 'b a.csv lab=1; a b.csv lab=2'], 'a? b?'],
  [[`${printed}; b b.csv lab=1`, `${retake}; d d.csv lab=1`], 'a?b? a?b?'],
])("identifies the assignments in %j if an earlier release didn't store their files", (files, expected) => {
  expect(verdicts(files, { isLegacy: true })).toBe(expected)
})

it.each([
  ['Final a.csv lab=1; talk t.csv', 'Final talk'],
  ['c c.csv lab=1; demo t.csv', 'Final? new'],
  ['c c.csv lab=1 was=Final; demo t.csv was=talk', 'Final talk'],
])('finds what an earlier release left behind for %s', (file, expected) => {
  expect(verdicts(['Final a.csv lab=1; talk t.csv', file], { forgets: true })).toBe(expected)
})

it('finds sheets that were copied in, by the name of their directory', () => {
  const directory = studentFileName('Final')
  const sheetsOf = (file: string) =>
    follow(['Final a.csv lab=1', file], { forgets: true, hasGrades: false }).assignments[0].sheets
  expect(sheetsOf('Final a.csv lab=2')).toBe(directory)
  expect(follow(['Final a.csv lab=1', `c c.csv lab=2 was=${directory}`]).assignments[0].sheets).toBe(directory)
})

it('asks nothing about an assignment without sheets or manual grades', () => {
  expect(follow(['a a.csv=12', 'c c.csv=34'], { hasGrades: false }).assignments[0].mightBe).toBeUndefined()
  expect(follow(['a a.csv=12; b b.csv=12', 'c c.csv=12'], { hasGrades: false })).toMatchObject({
    assignments: [{ earlierNames: ['a'] }],
    history: { removedAssignments: [] },
    notes: [],
  })
  expect(verdicts([graded, retake], { hasGrades: false })).toBe('a?')
})

it('leaves sheets in their directory, and gives a new exam one that no other exam has used', () => {
  const { assignments } = follow([graded, 'c a.csv=12 lab=1', 'a new.csv lab=1; d a.csv=12 lab=1; talk t.csv'])
  expect(assignments.map(({ sheets }) => sheets)).toEqual(['a-2', 'a', undefined])
  expect(assignments[1].earlierNames).toEqual(['c', 'a'])
})

it('moves the grade history, the answers, and the grades of former students along, and drops those of a replaced name', () => {
  const { history } = follow(['a a.csv=12; b b.csv=34', 'b a.csv=12'])
  const scores = { '03-gossip': 5, b: 0, 'b (removed)': 1 }
  const answers = [
    { grade: 'b', facts: 'a' },
    { grade: 'b (removed)', facts: 'b' },
  ]
  expect(history.students).toEqual([['ann', { labScores: scores, answers, exported: [] }]])
  expect(history.formerStudents[0].history.labScores).toEqual(scores)
  expect(history.formerStudents[0].manualGrades.map(({ lab }) => lab)).toEqual(['b', 'b (removed)'])
  const [[, { labScores }]] = follow(['a a.csv=12; b b.csv=34', 'b a.csv=12'], { hasGrades: false }).history.students
  expect(labScores).toEqual({ '03-gossip': 5, b: 0 })
})

it.each([
  [[graded, graded], []],
  [[graded, retake], []],
  [[graded, 'c a.csv=12 lab=1'], ['c: Keeping the sheets and manual grades of "a".']],
  [
    ['a a.csv=12; b b.csv', 'c a.csv=12'],
    ['c: Keeping the manual grades of "a".', `"b", so its manual grades don't count: ann (1).`],
  ],
])('reports what became of the records in %j', (files, notes) => {
  expect(follow(files).notes).toEqual(notes.map((text) => expect.stringContaining(text)))
})

it('rejects a former name that no assignment of the same kind had, and lists the choices', () => {
  expect(errorTextOf(() => follow([`${graded}; t t.csv`, `${retake} was=t`]))).toMatch(
    /formerly: t.*\nUse one of a, or/,
  )
  expect(errorTextOf(() => follow([graded, `${retake} was=a; d d.csv lab=1 was=a`]))).toContain('"d" has')
  expect(errorTextOf(() => follow([graded, 't t.csv was=a']))).toContain('Remove "formerly"')
})

it('follows swapped files by their exact scores, even if half of the scores are the same in both', () => {
  expect(verdicts(['a a.csv=12; b b.csv=13', 'c b.csv=12; d a.csv=13'])).toBe('a b')
})
