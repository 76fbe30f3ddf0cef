import { mkdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { classHistoryFile } from '../../../../cli/labs/workspace/update-workspace.ts'
import { slidesTsconfig, tsconfig } from '../../../../cli/labs/workspace/workspace-files.ts'
import { launchConfigurations, launchFile, settingsFile } from '../../../../cli/setup/init/launch-config.ts'
import { repairPaths } from '../../../../cli/setup/init/repair-paths.ts'
import { vitestSetupAdvice } from '../../../../cli/setup/init/vitest-advice.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { filesOf, writeFiles } from '../../support/class.ts'
import { terminal } from '../../support/terminal.ts'

const store = 'node_modules/.pnpm/peerlab@0.1.0/node_modules/peerlab'

/** Returns a workspace whose parent directory links to Peerlab, and still has an earlier version in its store. */
function hoistedWorkspace(linkTarget = projectRoot): string {
  const parent = createTempDir()
  for (const dir of [store, 'other/node_modules/peerlab']) mkdirSync(join(parent, dir), { recursive: true })
  symlinkSync(linkTarget, join(parent, 'node_modules', 'peerlab'), 'junction')
  return join(parent, 'course')
}

function repaired(files: { readonly [path: string]: string }, dir = hoistedWorkspace()): unknown {
  writeFiles(dir, files)
  repairPaths(terminal().out, dir)
  return filesOf(dir)
}

test("init writes paths through node_modules/peerlab, even if that's a link in a parent directory", () => {
  const dir = hoistedWorkspace()
  const enginePath = (text: string): unknown => JSON.parse(text).compilerOptions.paths['@peerlab/engine'][0]
  expect(enginePath(tsconfig(dir))).toBe('../node_modules/peerlab/engine/index.ts')
  expect(enginePath(slidesTsconfig(join(dir, 'slides')))).toBe('../../node_modules/peerlab/engine/index.ts')
  const program = '${workspaceFolder}/../node_modules/peerlab/cli/bin/peerlab.js'
  expect(launchConfigurations(dir)[0]).toHaveProperty('program', program)
})

test.each([
  [{ 'pnpm-lock.yaml': '' }, 'pnpm add --ignore-scripts --save-dev --save-exact vitest@5'],
  [{ 'yarn.lock': '', 'node_modules/vitest/package.json': '' }, 'yarn add --dev --exact vite@8'],
])('init says what Vitest lacks if Peerlab is in a parent directory with %j', (files, command) => {
  const dir = hoistedWorkspace()
  writeFiles(join(dir, '..'), { ...files, 'package.json': '{}' })
  expect(vitestSetupAdvice(dir)).toEqual([`To also check the labs with Vitest, run: ${command}`])
})

test.each([`../${store}`, '../gone/node_modules/peerlab'])('replaces %s, and keeps comments and settings', (old) => {
  const files = (root: string) => ({
    'tsconfig.json': `// Übung\r\n{ "paths": { "a": ["${root}/engine/a.ts"], "b": ["${root}/engine/b.ts"] }, }`,
    'slides/tsconfig.json': `{ "include": ["mine", "../${root}/ui/a.ts"] }`,
    [launchFile]: `{ "program": "\${workspaceFolder}/${root}/cli/a.js" /* mine */ }`,
    [settingsFile]: `{ "exclude": ["**/node_modules/peerlab/cli/**", "\${workspaceFolder}/${root}/cli/**"] }`,
  })
  expect(repaired(files(old))).toEqual(files('../node_modules/peerlab'))
})

test.each([
  ['leads to another installation', { 'tsconfig.json': '["../other/node_modules/peerlab/engine/a.ts"]' }],
  ['starts from a baseUrl', { 'tsconfig.json': '{ "baseUrl": "..", "a": "./node_modules/peerlab/engine/a.ts" }' }],
  ["is in a class's repository", { [launchFile]: `["../../${store}/cli/a.js"]`, [classHistoryFile]: '{}' }],
])('keeps a path that %s', (_, files) => {
  expect(repaired(files)).toEqual(files)
})

test("keeps every path if the workspace's package isn't the Peerlab that's running", () => {
  const files = { 'tsconfig.json': `["../${store}/engine/a.ts"]` }
  expect(repaired(files, hoistedWorkspace(createTempDir()))).toEqual(files)
})
