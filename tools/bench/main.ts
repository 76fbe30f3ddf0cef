/** `npm run bench -- <name> [options]` runs one benchmark. The comment at the top of its file lists its options. */
import { argv } from 'node:process'

const benchmarks: ReadonlyMap<string, string> = new Map([
  ['class', './class/main.ts'],
  ['class-grade', './class/grade.ts'],
  ['engine', './engine/main.ts'],
  ['failures', './failures/main.ts'],
  ['grading', './grading/main.ts'],
  ['languages', './grading/languages.ts'],
  ['large-messages', './engine/large-messages.ts'],
  ['practice', './practice/main.ts'],
  ['process', './engine/whole-process.ts'],
  ['stage', './stage/main.ts'],
  ['start', './stage/start.ts'],
  ['submissions', './stage/submissions.ts'],
])

// Each benchmark parses `process.argv` itself, so remove the name.
const [name = ''] = argv.splice(2, 1)
const file = benchmarks.get(name)
if (file === undefined) {
  console.error(name === '' ? 'Error: Missing benchmark name.' : `Error: Unknown benchmark "${name}".`)
  console.error(`Run "npm run bench -- <name> [options]" with one of: ${[...benchmarks.keys()].join(', ')}`)
  process.exitCode = 2
} else {
  await import(file)
}
