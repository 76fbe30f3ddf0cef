/** The programs of the grader are bundled once, and again when one of their sources has changed. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { buildPrograms } from '../../../../cli/grading/programs/build-programs.ts'
import {
  contractFile,
  engineFile,
  graderPrograms,
  sourcesOfPrograms,
} from '../../../../cli/grading/programs/programs.ts'
import { readManifests } from '../../../../cli/grading/lab/manifest.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { engineEntries } from '../../../../course/engine-entries.ts'

const labs = readManifests().map(({ id }) => id)

test('all programs are built, with one engine, and from no file whose change would not be noticed', async () => {
  const folder = mkdtempSync(join(projectRoot, 'node_modules', 'programs '))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const inputs = await buildPrograms(folder, labs)
  // The lock file stands for all packages.
  const own = inputs.filter((path) => !path.includes('node_modules/'))
  const sources = sourcesOfPrograms()
  const isKnown = (path: string): boolean => sources.some((source) => path === source || path.startsWith(`${source}/`))
  expect(own).toContain('cli/grading/judge-worker.ts')
  expect(own.filter((path) => !isKnown(path))).toEqual([])
  expect(inputs.filter((path) => path.includes('/esbuild/'))).toEqual([])

  const names = readdirSync(folder)
  const programs = [
    'judge.js',
    'thread.js',
    'arena.js',
    'bundler.js',
    'types.js',
    'process.cjs',
    'realm.js',
    'globals.d.ts',
    'package.json',
  ]
  const wanted = [...programs, ...labs.map(contractFile), ...Object.keys(engineEntries).map(engineFile)]
  expect(names.filter((name) => !name.startsWith('chunk-')).sort()).toEqual(wanted.sort())
  const texts = names.map((name) => readFileSync(join(folder, name), 'utf8'))
  expect(texts.filter((text) => text.includes('// engine/core/simulation.ts\n')).length).toBe(1)
  // A module finds the project by the place of its source.
  const [, place] = /new URL\("([^"]*project\.ts)", import\.meta\.url\)/.exec(texts.join())!
  expect(fileURLToPath(new URL(place!, pathToFileURL(join(folder, 'judge.js'))))).toBe(
    join(projectRoot, 'cli', 'shared', 'project.ts'),
  )
})

test('a lab without a contract is an error, and each lab of the course has its built contract', async () => {
  const { contractOf } = await graderPrograms()
  for (const lab of labs) expect(await contractOf(lab)).toContain(`/${contractFile(lab)}`)
  await expect(contractOf('none')).rejects.toThrow('the lab "none" has no contract')
  expect(sourcesOfPrograms().filter((path) => !existsSync(join(projectRoot, path)))).toEqual([])
  expect(engineFile('@peerlab/engine/judging')).toBe('peerlab-engine-judging.js')
})
