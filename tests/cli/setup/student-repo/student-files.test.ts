/** Tests the pieces of the student repository without generating all of it. */
import childProcess from 'node:child_process'
import fs, { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import {
  copiedFiles,
  isWithin,
  studentPackage,
  studentReadme,
} from '../../../../cli/setup/student-repo/student-files.ts'
import { packagedFiles, packForStudents } from '../../../../cli/setup/student-repo/student-package.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { gossip } from '../../support/class.ts'
import { replaceBuiltin } from '../../support/replace-builtin.ts'

it("students get the source and their labs' checks, but no dotfiles, build output, or solutions", () => {
  const paths = copiedFiles([gossip])
  const own = ['README.md', 'contract/index.ts', 'manifest.json'].map((name) => `labs/03-gossip/${name}`)
  expect(paths).toEqual(
    expect.arrayContaining([...own, 'engine/lab.ts', 'cli/bin/peerlab.js', '.npmrc', '.pnpmfile.cjs']),
  )
  expect(paths.filter((path) => /\/\.|\b(?:node_modules|dist|solutions)\//.test(path))).toEqual([])
  expect(paths.filter((path) => !existsSync(join(projectRoot, path)))).toEqual([])
  expect(paths).toEqual([...new Set(paths)].sort())
})

it('of the other labs, students get only the parts of the checks that the pages import', () => {
  const others = copiedFiles([gossip]).filter((path) => /^labs\/(?!03|LICENSE|tsconfig)/.test(path))
  expect(others).toContain('labs/14-storage/contract/evidence.ts')
  expect(others, 'an indirect import').toContain('labs/15-design/contract/arrivals.ts')
  expect(others.filter((path) => !/\/contract\/(?!index|properties)/.test(path))).toEqual([])
})

it('isWithin accepts only paths that stay inside the directory', () => {
  const inside = ['a', 'a/b', 'a/..b', 'a/b/c:d']
  expect([...inside, '.', 'ab', 'a/../b'].filter((path) => isWithin('a', path))).toEqual(inside)
})

it("the students' package.json gets new scripts and keeps its other fields", () => {
  const kept = { name: 'x', workspaces: ['a'], devDependencies: { b: '1' } }
  const { scripts, ...rest } = JSON.parse(studentPackage(JSON.stringify({ ...kept, scripts: { lint: 'a' } }))) as {
    scripts: object
  }
  expect(rest).toEqual(kept)
  expect(Object.keys(scripts)).toEqual(['start', 'practice', 'test', 'test:labs', 'generate'])
})

it("the students' README uses the first lab in its examples, and lists each lab's files and the files that resemble its solution", () => {
  const readme = studentReadme([{ ...gossip, files: ['a.ts', 'b.ts'] }], [{ lab: 'one', path: 'x.ts', share: 0.256 }])
  for (const part of [
    'watch 03-gossip`',
    'hint 03-gossip`',
    '| `labs/03-gossip/a.ts`, `labs/03-gossip/b.ts` |',
    '| one | `x.ts` | 26% |',
  ])
    expect(readme).toContain(part)
  expect(studentReadme([], [])).toContain('None of these files resemble a lab solution.')
})

it("the students' README mentions no lab that they don't have", () => {
  const readme = studentReadme([{ ...gossip, id: 'swim', title: 'SWIM', scenario: 'members', files: ['swim.ts'] }], [])
  expect(readme).toContain('npx peerlab run members --lab swim')
  expect(readme).not.toMatch(/gossip/i)
})

it('the student package built from an installed Peerlab excludes solutions, unassigned labs, and the grading key', () => {
  const wanted = ['engine', 'labs/03-gossip', 'stage/dist/grader/contract-03-gossip.js']
  const secret = [
    'key',
    'solutions',
    'cli/setup/init/new-module/solutions',
    'docs/module-tutorial.md',
    'docs/examples/incident/solutions',
    'labs/00-hello',
    'stage/dist/grader/contract-00-hello.js',
  ]
  let copied: string[] = []
  const copy = (_from: string, to: string, { filter, recursive }: fs.CopySyncOptions): void => {
    copied = [...wanted, ...secret].filter((path) => recursive === true && filter!(join(projectRoot, path), ''))
    mkdirSync(to)
    writeFileSync(join(to, 'package.json'), '{ "bin": { "a": "b.js" }, "scripts": {}, "dependencies": {} }')
  }
  const npm = (_command: string, args: readonly string[], { cwd }: { readonly cwd: string }): string => {
    writeFileSync(join(args.at(-1)!, 'peerlab-1.tgz'), readFileSync(join(cwd, 'package.json')))
    return 'peerlab-1.tgz\n'
  }
  const npmOnWindows = (line: string, options) => npm('npm', line.slice('npm "'.length, -1).split('" "'), options)
  const undo = [
    replaceBuiltin(fs, 'cpSync', copy),
    replaceBuiltin(childProcess, 'execFileSync', npm),
    replaceBuiltin(childProcess, 'execSync', npmOnWindows),
  ]
  let tarball: Uint8Array
  try {
    tarball = packForStudents([gossip, { ...gossip, id: 'own' }], join(projectRoot, 'key'), { answers: true })
  } finally {
    for (const each of undo) each()
  }
  expect(copied).toEqual(wanted)
  expect(JSON.parse(Buffer.from(tarball).toString())).toHaveProperty('bin', { peerlab: 'b.js' })

  const files = new Map(packagedFiles([gossip], tarball, new Map()))
  expect([...files.keys()]).toContain('labs/03-gossip/gossip.ts')
  expect(JSON.parse(files.get('package.json') as string)).toMatchObject({
    ...{ private: true, scripts: { test: 'peerlab grade' }, dependencies: { peerlab: 'file:peerlab.tgz' } },
  })
})
