/**
 * How long students and instructors wait for the grader: from a save in `peerlab lab watch` to the first task that fails,
 * `peerlab lab check` of a finished lab, `peerlab grade`, and a class. For people, or with --json for programs. Nothing else
 * should run meanwhile.
 *
 *     npm run bench:grading                          all labs: ten minutes
 *     npm run bench:grading -- --labs 03-gossip      these only, with commas between them
 *     npm run bench:grading -- --runs 3              the median of so many runs; default: 5
 *     npm run bench:grading -- --students 20         so many in the class; default: 20
 */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Writable } from 'node:stream'
import { parseArgs } from 'node:util'

interface Result {
  readonly what: 'watch' | 'check' | 'grade' | 'class'
  readonly lab: string
  /** Median of the runs. */
  readonly seconds: number
  readonly students?: number
}

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    labs: { type: 'string' },
    runs: { type: 'string', default: '5' },
    students: { type: 'string', default: '20' },
  },
})
const [runs, students] = [Number(values.runs), Number(values.students)]
// The command reads where its workspace is when it is loaded.
const workspace = mkdtempSync(join(tmpdir(), 'peerlab-bench-grading-'))
process.env['PEERLAB_WORKSPACE'] = workspace
const { projectRoot } = await import('../../../cli/shared/project.ts')
cpSync(join(projectRoot, 'labs'), join(workspace, 'labs'), { recursive: true })
const { findManifest, readManifests } = await import('../../../cli/grading/lab/manifest.ts')
const { starterText } = await import('../../../cli/grading/lab/starter.ts')
const labs = values.labs === undefined ? readManifests() : values.labs.split(',').map(findManifest)

if (![runs, students].every((count) => Number.isInteger(count) && count > 0)) {
  console.error(`--runs is "${values.runs}" and --students "${values.students}"; give whole numbers over 0.`)
  process.exitCode = 2
} else {
  try {
    const results: Result[] = []
    for (const manifest of labs) {
      const { id } = manifest
      const solution = join(projectRoot, 'solutions', id)
      results.push(shown({ what: 'watch', lab: id, seconds: median(await watched(manifest)) }))
      cpSync(solution, join(workspace, 'labs', id), { recursive: true })
      results.push(shown({ what: 'check', lab: id, seconds: median(timesOf(['lab', 'check', id])) }))
      results.push(shown({ what: 'grade', lab: id, seconds: median(timesOf(['grade', id, '--submission', solution])) }))
    }
    results.push(shown({ what: 'class', lab: labs.at(-1)!.id, students, seconds: classTime(labs.at(-1)!.id) }))
    if (values.json) console.log(JSON.stringify({ results }, null, 2))
  } finally {
    rmSync(workspace, { recursive: true, force: true })
  }
}

/** From each save of the starter to the message of its first task that fails, in seconds. */
async function watched(manifest: ReturnType<typeof findManifest>): Promise<number[]> {
  const { watchLab } = await import('../../../cli/labs/watch-lab.ts')
  const { Output } = await import('../../../cli/shared/output.ts')
  const file = manifest.files[0]!
  const path = join(workspace, 'labs', manifest.id, file)
  const text = starterText(manifest, file)
  writeFileSync(path, text)
  const times: number[] = []
  let saved = 0
  let isWaiting = false
  const save = (): void => {
    writeFileSync(path, `${text}\n// ${times.length}\n`)
    saved = performance.now()
    isWaiting = true
  }
  const screen = new Writable({
    write(chunk: Buffer, _, done) {
      const drawn = chunk.toString()
      if (isWaiting && /\(failed\)|\(missing\)|\(crashed\)/.test(drawn)) {
        isWaiting = false
        times.push((performance.now() - saved) / 1000)
      }
      done()
    },
  })
  const out = new Output(Object.assign(screen, { isTTY: true, columns: 120 }) as unknown as NodeJS.WriteStream, false)
  // As a student works: the next save comes seconds after the last answer.
  const saving = setInterval(() => (times.length < runs ? isWaiting || save() : process.emit('SIGINT')), 5000)
  await watchLab({ plain: false, out, err: out }, manifest.id, false)
  clearInterval(saving)
  return times
}

function timesOf(args: readonly string[]): number[] {
  return Array.from({ length: runs }, () => timeOf(args))
}

function timeOf(args: readonly string[]): number {
  const start = performance.now()
  const { status, stderr } = spawnSync(process.execPath, [join(projectRoot, 'cli', 'bin', 'peerlab.js'), ...args])
  if (status !== 0) throw new Error(`peerlab ${args.join(' ')} ended with ${status}: ${stderr.toString()}`)
  return (performance.now() - start) / 1000
}

/** A class in which everyone hands in the solution, each with a line of their own. */
function classTime(lab: string): number {
  const folder = join(workspace, 'class')
  const { files } = findManifest(lab)
  for (let i = 0; i < students; i++) {
    const own = join(folder, 'hand-ins', `student-${i}`, lab)
    mkdirSync(own, { recursive: true })
    for (const file of files) {
      const text = readFileSync(join(projectRoot, 'solutions', lab, file), 'utf8')
      writeFileSync(join(own, file), `${text}\n// ${i}\n`)
    }
  }
  return timeOf(['class', 'grade', join(folder, 'hand-ins'), '--labs', lab, '--out', join(folder, 'marks')])
}

function median(times: readonly number[]): number {
  return [...times].sort((a, b) => a - b)[Math.floor(times.length / 2)]!
}

function shown(result: Result): Result {
  const { what, lab, seconds, students: count } = result
  const who = count === undefined ? '' : `, ${count} students`
  if (!values.json) console.log(`${what.padEnd(6)} ${lab}${who}: ${seconds.toFixed(2)} s`)
  return result
}
