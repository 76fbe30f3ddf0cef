/**
 * Compares everything that an instructor and their students read with the files in snapshots/. These tests only use the
 * command line and the documented files, so they hold however `cli/class` works inside.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { expect, it } from 'vitest'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { maskTitles } from '../../support/mask-titles.ts'
import { releaseTest } from '../../support/sample.ts'
import { Instructor } from '../support/instructor.ts'

const solution = (path: string): string => readFileSync(new URL(`../../../solutions/${path}`, import.meta.url), 'utf8')

/** Returns a solution in which these functions do nothing. */
function without(path: string, ...functions: string[]): string {
  return solution(path).replace(/^export function (\w+)\(/gm, (start, name: string) =>
    functions.includes(name) ? `${start}) { return [] }\nfunction ${name}Draft(` : start,
  )
}

// These labs are among the quickest to grade.
const multiaddr = (...unsolved: string[]): string => without('06a-multiaddr/multiaddr.ts', ...unsolved)
const wire = (...unsolved: string[]): string => without('06c-wire/wire.ts', ...unsolved)
const designs = (unsolved: string): string => solution('15-design/designs.ts').replace(`  ${unsolved}:`, '  draft:')

const classFile = `roster: roster.csv
key: peerlab.key
timeZone: Europe/Berlin
late: { rate: 10%/day, max: 50%, freeDays: 1 }
dropLowest: [{ count: 1, of: [talk, quiz] }]
letters: { A: 90, B: 80, C: 70, F: 0 }
columns: { 06a-multiaddr: Addresses (11), 06c-wire: Wire (12), 15-design: Design (13) }
assignments:
  week-1:
    labs: [06a-multiaddr]
    due: 2026-02-02
    submissions: [week-1, week-1-late]
    roster: [week-1.csv, week-1-late.csv]
    extensions: { 103: 2 days }
    weight: 20
  week-2:
    labs: [06c-wire, 15-design]
    due: 2026-02-09 18:00
    late: { rate: 2%/hour }
    submissions: week-2
    roster: week-2.csv
    groups: { red: [101, 103] }
    excused: [104]
    weight: 30
  talk: { grades: [talks-ben.csv, talks-cleo.csv], outOf: 20, weight: 10 }
  quiz: { grades: quiz.csv, outOf: 5, weight: 5 }
`
const exams = `  midterm: { exam: [06a-multiaddr], answers: [room-1.csv, room-2.csv], weight: 15 }
  final: { exam: [06a-multiaddr], answers: final.csv, weight: 20 }
`

/** Returns Canvas's export, with the grades that each student has there. */
function canvasExport(grades: { readonly [id: string]: string } = {}): string {
  const rows = ['Ash, Ann', 'Birch, Bob', 'Cedar, Cem', 'Dogwood, Dee'].map(
    (name, i) => `"${name}",10${i + 1},A,${grades[`10${i + 1}`] ?? ',,,,,,'}\n`,
  )
  return `Student,ID,Section,Addresses (11),Wire (12),Design (13),Talk (14),Midterm (15),Term grade (16),Letter grade (17)
Points Possible,,,10,100,50,20,60,100,100
${rows.join('')}`
}

/** Returns an answers file, in which each student gets this many questions right. */
function answers(instructor: Instructor, exam: string, rows: [id: string, right: number, why?: number][]): string {
  const lines = rows.map(([id, right, why = '']) => {
    const { code, parts } = JSON.parse(instructor.read(`class/grades/frozen-sheets/${exam}/${id}.json`))
    const cells = parts[0].questions.map(({ answer }, i: number) => (i < right ? answer : i === right ? '99' : ''))
    return [id, code, ...cells, why].join()
  })
  return ['id,sheet,q1,q2,q3,q4,q5,q6,why', ...lines].join('\n')
}

/** Lists the files in a directory and its subdirectories, except for the database. */
function listFiles(instructor: Instructor, directory: string): string[] {
  return readdirSync(instructor.path(directory), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.includes('.') && !name.startsWith('class.sqlite'))
    .map((name) => `${directory}/${name.replaceAll('\\', '/')}`)
    .sort()
}

const matches = (name: string, text: string) =>
  expect.soft(maskTitles(text, '06a-multiaddr', '06c-wire', '15-design')).toMatchFileSnapshot(`snapshots/${name}.txt`)

it('grades a term over several runs', async () => {
  const instructor = new Instructor()
  const grade = (day: string, flags = ''): Promise<void> =>
    instructor.run(`grade class/class.yaml --jobs 2 --as-of ${day}${flags}`)
  const show = (pattern: RegExp): string =>
    instructor.show(...listFiles(instructor, 'class/grades').filter((name) => pattern.test(name)))

  instructor.note('Bob is two days late with the first lab, and Cem has an extension. Dee submits nothing.')
  instructor.write(
    {
      'class/class.yaml': classFile,
      'class/peerlab.key': '0123456789abcdef0123456789abcdef',
      'class/roster.csv': canvasExport(),
      'class/week-1/ashann_101_5001_multiaddr.ts': multiaddr('rankDials', 'decodeMultiaddr'),
      'class/week-1/birchbob_LATE_102_5002_multiaddr.ts': multiaddr('rankDials'),
      'class/week-1.csv': 'id,handed_in\n101,2026-02-02 23:59\n102,2026-02-04 00:30',
    },
    '2026-02-04',
  )
  await grade('"2026-02-04 12:00"')
  await matches('term/first-gradebooks', show(/\.csv$/))

  instructor.note('Ann resubmits, and Cem submits after his extension. The second assignment moves a late day.')
  instructor.write(
    {
      'class/class.yaml': classFile + exams,
      'class/roster.csv': canvasExport({ 101: '6.50,,,,,65.00,F', 102: '8.10,,,,,81.00,B' }),
      'class/week-1-late/ashann_LATE_101_5003_multiaddr-1.ts': multiaddr(),
      'class/week-1-late/cedarcem_LATE_103_5004_multiaddr.ts': multiaddr('planDial'),
      'class/week-1-late.csv': 'id,handed_in\n101,2026-02-04 09:00\n103,2026-02-05 10:00',
      'class/week-2/ashann_101_6001_wire.ts': wire(),
      'class/week-2/ashann_101_6002_designs.ts': designs('valley'),
      'class/week-2/birchbob_LATE_102_6003_designs.ts': designs('votes'),
      'class/week-2.csv': 'id,handed_in\n101,2026-02-09 17:00\n102,2026-02-10 04:10',
    },
    '2026-02-12',
  )
  await grade('2026-02-12', ' --dry-run')
  await grade('2026-02-12')

  instructor.note("The assistants disagree about Bob's talk, and Dee misses the midterm.")
  instructor.write({
    'class/talks-ben.csv': 'id,grade\n101,17\n102,12',
    'class/talks-cleo.csv': 'name,grade\nBob Birch,14\nCem Cedar,19\nDee Dogwood,8',
    'class/quiz.csv': 'id,grade\n101,5\n102,2.5\n103,4\n104,',
    'class/room-1.csv': answers(instructor, 'midterm', [
      ['101', 5],
      ['102', 3, 2],
    ]),
    'class/room-2.csv': answers(instructor, 'midterm', [['103', 2]]),
  })
  await grade('2026-03-02')
  await matches('term/terminal-1', instructor.takeTranscript())

  instructor.note('They settle it, and each sets a grade in their own copy.')
  instructor.write({ 'class/talks-ben.csv': 'id,grade\n101,17\n102,14' })
  for (const copy of ['ben', 'cleo'])
    copyDirectory(instructor.path('class'), instructor.path(copy), { preserveTimestamps: true })
  await instructor.run('set 102 06c-wire 55 --why "Shown in person" --out ben/class.yaml')
  await instructor.run('set 104 talk 11 --why "Second attempt" --out cleo/class.yaml')
  await instructor.run('merge ben/class.yaml cleo/class.yaml --out class/class.yaml')
  await grade('2026-03-03')

  instructor.note(
    "The instructor edits Cem's first lab and Ann's talk on Canvas, releases the midterm, and drops an exam.",
  )
  instructor.write({
    'class/class.yaml': (classFile + exams)
      .replace('weight: 15', '$&, released: true')
      .replace('quiz] }', '$&, { count: 1, of: [midterm, final] }'),
    'class/roster.csv': canvasExport({
      101: '9.00,100.00,42.50,18.00,50.00,,',
      103: '9.50,100.00,42.50,19.00,20.00,,',
    }),
    'class/final.csv': answers(instructor, 'final', [
      ['101', 4, 3],
      ['102', 6],
      ['103', 1, 0],
      ['104', 3],
    ]),
  })
  await grade('2026-04-01')
  const gradebooks = show(/\.csv$/)

  instructor.note('Nothing has changed.')
  await grade('2026-04-02')
  expect.soft(show(/\.csv$/)).toBe(gradebooks)

  await matches('term/terminal-2', instructor.takeTranscript())
  const directories = Map.groupBy(listFiles(instructor, 'class/grades'), posix.dirname)
  const listing = Array.from(
    directories,
    ([name, files]) => `${name}: ${files.map((file) => posix.basename(file)).join(' ')}\n`,
  )
  await matches('term/files', listing.join(''))
  await matches('term/gradebooks', show(/gradebook\.csv$|template\.csv$/))
  await matches('term/uploads', show(/-canvas\.csv$|\.zip$/))
  await matches('term/summary', show(/index\.html$|midterm\/answers\.html$/))
  await matches('term/report-ann', show(/grades\/reports\/101\.html$/))
  for (const directory of ['.', 'week-1', 'midterm', 'talk']) {
    const archive = unzipSync(readFileSync(instructor.path(`class/grades/${directory}/reports.zip`)))
    const report = strFromU8(Object.entries(archive).find(([name]) => name.startsWith('birchbob'))[1])
    expect.soft(report.match(/\\|^[#|`].*/gm), `the markup in ${directory}/reports.zip`).toBeNull()
    if (directory === '.') instructor.write({ 'from-canvas.txt': report })
  }
  await matches('term/report-bob', instructor.show('from-canvas.txt') + show(/talk\/reports\/102\.html$/))
})

releaseTest('grades two downloads with flags instead of a class file', async () => {
  const instructor = new Instructor()
  const shared = '--key peerlab.key --out grades --jobs 2 --as-of 2026-03-01'
  const roster = (ann: string, bob: string): string =>
    `id,name,handed_in,extension\nann,Ann Ash,${ann},\nbob,Bob Birch,${bob},1\ncem,Cem Cedar,,\n`
  instructor.write({
    'peerlab.key': 'a key for these tests',
    'week-1/ann/multiaddr.ts': multiaddr('rankDials'),
    'week-1/bob/multiaddr.ts': multiaddr(),
    'week-1.csv': roster('2026-02-02 12:00', '2026-02-05 12:00'),
    'week-2/ann/designs.ts': designs('votes'),
    'week-2.csv': roster('2026-02-10 12:00', ''),
  })

  await instructor.run(`grade week-1 --roster week-1.csv --due 2026-02-02 --late 10%/day ${shared}`)
  await instructor.run('set cem 06a-multiaddr 40 --why "Shown in person" --out grades')
  instructor.note('A rerun reuses the saved options, except for the one that changes.')
  await instructor.run(`grade week-1 --late 25%/day --late-max 30% ${shared}`)
  await instructor.run(
    `grade week-2 --labs 06a-multiaddr,15-design --roster week-2.csv --due 2026-02-09 --late 5%/day ${shared}`,
  )

  await matches('flags/terminal', instructor.takeTranscript())
  await matches(
    'flags/results',
    instructor.show('grades/gradebook.csv', 'grades/index.html', 'grades/reports/ann.html'),
  )
})
