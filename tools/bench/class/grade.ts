/**
 * Measures a weekly `peerlab class grade`, with hidden tests. Run it on an idle machine, and add --json for JSON
 * output.
 *
 *     npm run bench -- class-grade                      20 students on 03-gossip
 *     npm run bench -- class-grade --students 200       set the class size
 *     npm run bench -- class-grade --lab 02-discovery   choose the lab
 */
import { execFile } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs, promisify } from 'node:util'
import { applyMistake, type Mistake } from '@peerlab/engine/judging'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest, type Manifest } from '../../../cli/grading/lab/manifest.ts'
import { writeFiles } from '../../../cli/grading/languages/compiler.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { watchUsage } from '../grading/process-tree.ts'

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    lab: { type: 'string', default: '03-gossip' },
    students: { type: 'string', default: '20' },
  },
})
const students = Number(values.students)
if (Number.isInteger(students) && students > 0) await measure(findManifest(values.lab))
else {
  console.error(`Invalid value "${values.students}" for --students. Use a positive integer.`)
  process.exitCode = 2
}

async function measure(manifest: Manifest): Promise<void> {
  const { id: lab } = manifest
  const dir = mkdtempSync(join(tmpdir(), 'peerlab-bench-class-'))
  const submissions = join(dir, 'submissions')
  const key = join(dir, 'key')
  try {
    await writeClass(submissions, manifest)
    writeFileSync(key, 'the same key for every benchmark')
    const classFile = join(dir, 'class.yaml')
    writeFileSync(join(dir, 'roster.csv'), ['id', ...readdirSync(submissions)].join('\n'))
    writeFileSync(
      classFile,
      `roster: roster.csv\nkey: key\nassignments:\n  week: { labs: ${lab}, submissions: submissions }`,
    )
    // A clone bundles the grader on first use, which isn't part of grading.
    await peerlab('grade', lab, '--submission', foldersOf(lab).solution)
    const start = performance.now()
    const stop = watchUsage({ includeSelf: false })
    await peerlab('class', 'grade', classFile)
    const result = { lab, students, seconds: Math.round((performance.now() - start) / 1000), ...stop() }
    if (values.json) console.log(JSON.stringify(result, null, 2))
    else console.table([result])
  } finally {
    rmSync(dir, { recursive: true, force: true })
  }
}

/** No two submissions have the same code, and every third one has one of the lab's known bugs. */
async function writeClass(dir: string, { id, files }: Manifest): Promise<void> {
  const { solution } = foldersOf(id)
  const { mistakes } = (await import(pathToFileURL(join(solution, 'mistakes.ts')).href)) as { mistakes: Mistake[] }
  const [main, ...others] = files.map((path) => ({ path, text: readFileSync(join(solution, path), 'utf8') }))
  for (let i = 1; i <= students; i++) {
    const mistake = mistakes[Math.floor(((i - 1) / students) * mistakes.length)]!
    const code = i % 3 === 0 ? applyMistake(main!.text, mistake) : main!.text
    const own = { path: main!.path, text: `${code}\nexport const student = ${i}\n` }
    writeFiles(join(dir, `student-${i}`, id), [own, ...others])
  }
}

async function peerlab(...args: readonly string[]): Promise<void> {
  await promisify(execFile)(process.execPath, [join(projectRoot, 'cli', 'bin', 'peerlab.js'), ...args])
}
