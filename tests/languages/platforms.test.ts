/** Sets up autograders that were exported with `--lang`. A fake curl serves the installed compilers as the downloads. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { classroom50Files } from '../../cli/class/platforms/classroom50.ts'
import { gradescopeFiles } from '../../cli/class/platforms/gradescope.ts'
import type { PackageFiles } from '../../cli/class/platforms/package-files.ts'
import { prairielearnFiles } from '../../cli/class/platforms/prairielearn.ts'
import { OutputFolder } from '../../cli/class/platforms/write-package.ts'
import { starterText } from '../../cli/grading/lab/starter.ts'
import { writeFiles } from '../../cli/grading/languages/compiler.ts'
import { workFileOf, type CompiledLanguage } from '../../cli/grading/languages/index.ts'
import { prepareCompiler } from '../../cli/grading/languages/compile.ts'
import { findGo, findRust } from '../../cli/grading/languages/toolchains.ts'
import { Workbench } from '../cli/class/platforms/platforms.ts'
import { classroom50Environment } from '../cli/grading/formats/classroom50-environment.ts'
import { compiledLanguages, labs, solutionOf } from './support.ts'

const [hello] = labs as [(typeof labs)[number]]
const lab = { ...hello, compilers: compiledLanguages }
const bench = new Workbench()
const place = (...path: readonly string[]): string => join(bench.folder, ...path)

const [rust, go] = await Promise.all([findRust(), findGo()])
mkdirSync(place('archive'))
symlinkSync(go.root, place('archive/go'))
execFileSync('tar', ['-czf', place('go.tar.gz'), '-C', place('archive'), 'go'])
writeFileSync(place('rustup.sh'), `mkdir -p "$CARGO_HOME"; ln -s "${rust.sysroot}/bin" "$CARGO_HOME/bin"`)
const curl = `#!/bin/sh
while [ "$1" != --output ]; do shift; done
echo "$3" >> "${place('downloads.log')}"
case $3 in
  https://sh.rustup.rs) cp "${place('rustup.sh')}" "$2" ;;
  https://go.dev/dl/go1.*.linux-a??64.tar.gz) cp "${place('go.tar.gz')}" "$2" ;;
  *) exit 22 ;;
esac
`
writeFileSync(place('bin/curl'), curl, { mode: 0o755 })
const cache = dirname(dirname((await prepareCompiler('rust')).sdk))

/** The PATH has none of the compilers that run these tests. */
const bare = { PATH: `${place('bin')}:/usr/bin:/bin`, HOME: homedir() }

async function run(cwd: string, command: readonly string[], env: Record<string, string> = {}): Promise<void> {
  const { code, stderr } = await bench.run(command[0]!, command.slice(1), { ...bare, ...env }, cwd)
  expect(code, stderr).toBe(0)
}

const grader = place('source/peerlab')
const gradescope = { AUTOGRADER_ROOT: place() }

beforeAll(async () => {
  new OutputFolder(place('source')).write(gradescopeFiles(lab, undefined))
  // We share this machine's builds of the SDKs with the grader, because building them again would take minutes.
  mkdirSync(join(grader, 'toolchains'))
  symlinkSync(cache, join(grader, 'toolchains/sdk'))
  await run(place(), [place('source/setup.sh')], gradescope)
})

/** Writes one script of a package. Every package has the same grader, so the tests share the one that's installed. */
function writeScript(files: PackageFiles, path: string): string {
  writeFileSync(place('source', basename(path)), files.get(path)!.data)
  return place('source', basename(path))
}

/** Submits a solution next to the TypeScript starter, and returns the directory. */
function submit(dir: string, language: CompiledLanguage, path = workFileOf(lab, language)): string {
  const { text } = solutionOf(lab, language).files[0]!
  writeFiles(dir, [
    { path, text },
    { path: 'hello.ts', text: starterText(lab, 'hello.ts') },
  ])
  return dir
}

const readJson = (...path: readonly string[]): unknown => JSON.parse(readFileSync(place(...path), 'utf8'))

test('a Gradescope autograder grades Rust with the compiler that its setup installed', async () => {
  await run(submit(place('submission'), 'rust'), [place('source/run_autograder')], gradescope)
  expect(readJson('results/results.json')).toMatchObject({ tests: lab.tasks.map(() => ({ status: 'passed' })) })
})

test('a PrairieLearn image grades the Go file from its editor', async () => {
  const script = writeScript(prairielearnFiles(lab, undefined, 'a'), 'image/grade.sh')
  const env = { PEERLAB_ROOT: grader, GRADE_ROOT: place('grade') }
  await run(submit(place('grade/student'), 'go', 'hello.go'), ['sh', script, lab.id], env)
  expect(readJson('grade/results/results.json')).toMatchObject({ tests: lab.tasks.map(() => ({ message: '' })) })
})

test('a Classroom 50 autograder finds Go in labs/<lab>, and downloads only that compiler', async () => {
  const script = writeScript(classroom50Files(lab), `autograders/${lab.id}/autograder.py`)
  writeFileSync(place('downloads.log'), '')
  const checkout = submit(place('checkout'), 'go', `labs/${lab.id}/go/hello.go`)
  await run(checkout, ['python3', script], classroom50Environment)
  expect(readJson('checkout/result.json')).toMatchObject({ tests: lab.tasks.map(() => ({ passed: true })) })
  expect(readFileSync(place('downloads.log'), 'utf8')).toMatch(/^https:\/\/go\.dev\/\S+\n$/)
})
