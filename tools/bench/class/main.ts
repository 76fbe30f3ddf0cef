/**
 * How long it takes to find the submissions of a large class and to match them, before anything is judged, and how much
 * memory. For people, or with --json for programs. Nothing else should run meanwhile.
 *
 *     npm run bench:class                      200 students, with 1,000 files each in folders, and 90 in an archive
 *     npm run bench:class -- --students 20     so many
 */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { strToU8, zipSync } from 'fflate'
import { readGrading } from '../../../cli/class/read-grading.ts'

interface Result {
  readonly form: 'folders' | 'archive'
  readonly students: number
  readonly files: number
  readonly seconds: number
  readonly rssBytes: number
}

/** Ten times as many as usual: a student who hands in all of the course has some hundred beside the one that counts. */
const filesOfEach = { folders: 1000, archive: 90 } as const

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    students: { type: 'string', default: '200' },
    read: { type: 'string' },
  },
})
const students = Number(values.students)
if (values.read !== undefined) console.log(JSON.stringify(await read(values.read)))
else if (Number.isInteger(students) && students > 0 && students <= 600) measureAll()
else {
  console.error(`--students is "${values.students}"; give a whole number from 1 to 600.`)
  process.exitCode = 2
}

function measureAll(): void {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-bench-class-'))
  try {
    const ids = Array.from({ length: students }, (_, i) => `student-${i}`)
    writeFileSync(join(folder, 'roster.csv'), `id\n${ids.join('\n')}\n`)
    const results = (['folders', 'archive'] as const).map((form): Result => {
      const submissions = join(folder, form)
      const files = ids.flatMap((id) => filesOf(id, filesOfEach[form]))
      if (form === 'folders') for (const [path, text] of files) write(join(submissions, path), text)
      else
        write(
          join(submissions, 'all.zip'),
          zipSync(Object.fromEntries(files.map(([path, text]) => [path, strToU8(text)]))),
        )
      // In a process of its own, so that its memory is its own.
      const script = fileURLToPath(import.meta.url)
      const said = execFileSync(process.execPath, [script, '--read', submissions], { encoding: 'utf8' })
      const result = {
        form,
        students,
        files: files.length,
        ...(JSON.parse(said) as Pick<Result, 'seconds' | 'rssBytes'>),
      }
      if (!values.json) console.log(inWords(result))
      return result
    })
    if (values.json) console.log(JSON.stringify(results, null, 2))
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** The lab's file as the course has it, and all else in folders of fifty. */
function filesOf(id: string, count: number): (readonly [path: string, text: string])[] {
  const others = Array.from({ length: count - 1 }, (_, i) => {
    const path = `${id}/notes/part-${Math.floor(i / 50)}/file-${i}.ts`
    return [path, `export const number = ${i}\n`.repeat(50)] as const
  })
  return [[`${id}/labs/03-gossip/gossip.ts`, `export const owner = '${id}'\n`], ...others]
}

function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content)
}

async function read(submissions: string): Promise<Pick<Result, 'seconds' | 'rssBytes'>> {
  const start = performance.now()
  const roster = join(dirname(submissions), 'roster.csv')
  const { owners = [], doubt } = await readGrading({ submissions, roster, labs: 'gossip', dryRun: true })
  if (doubt !== undefined || owners.length === 0) throw new Error('nobody was matched', { cause: doubt })
  return { seconds: (performance.now() - start) / 1000, rssBytes: process.resourceUsage().maxRSS * 1024 }
}

function inWords({ form, students: count, files, seconds, rssBytes }: Result): string {
  const memory = Math.round(rssBytes / 1024 ** 2)
  return `${form}: ${count} students, ${files.toLocaleString('en')} files: ${seconds.toFixed(1)} s, ${memory} MB`
}
