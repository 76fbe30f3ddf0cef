import { spawnSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import project from '../../../package.json' with { type: 'json' }

/** Runs a script on a Node that reports this version. */
function runOn(version: string, ...args: string[]) {
  const preload = `data:text/javascript,Object.defineProperty(process, 'version', { value: '${version}' })`
  return spawnSync(process.execPath, ['--import', preload, ...args], { cwd: projectRoot, encoding: 'utf8' })
}

test.each([
  'cli/bin/peerlab.js --version',
  'cli/bin/install.js',
  'cli/vitest/plugin.js',
  'tests/labs/run.js',
  'node_modules/vitest/vitest.mjs run tests/none',
])('%s stops on Node 25, and names the version and the fix', (command) => {
  expect(runOn('v25.9.0', ...command.split(' '))).toMatchObject({
    status: 3,
    stdout: '',
    stderr:
      `Error: Peerlab requires Node 26 or newer, but ${process.execPath} is v25.9.0.\n` +
      'Install the latest Node from https://nodejs.org. If that path is in node_modules, also delete node_modules.\n',
  })
})

test.each(['v26.0.0', 'v100.0.0'])('accepts Node %s', (version) => {
  expect(runOn(version, 'cli/bin/require-node.js')).toMatchObject({ status: 0, stderr: '' })
})

test('every manifest declares the same minimum version', () => {
  const files = globSync(['*/package.json', '{labs,slides}/*/package.json', 'apps/embed/addon/package.json'], {
    cwd: projectRoot,
  })
  const declared = files.flatMap(
    (file) => JSON.parse(readFileSync(join(projectRoot, file), 'utf8')).engines?.node ?? [],
  )
  expect(new Set([project.engines.node, ...declared])).toEqual(new Set(['>=26']))
})
