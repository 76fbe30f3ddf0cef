import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import {
  addLaunchConfigurations,
  addVitestSettings,
  launchConfigurations,
  launchFile,
  settingsFile,
  vitestSettings,
} from '../../../../cli/setup/init/launch-config.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { dirWith } from '../../support/class.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const ours = launchConfigurations(projectRoot).map(({ name }) => name)

function update(before: string | undefined, mayEdit = true) {
  const dir = createTempDir()
  const path = join(dir, launchFile)
  if (before !== undefined) {
    mkdirSync(dirname(path))
    writeFileSync(path, before)
  }
  const results = [addLaunchConfigurations(dir, mayEdit), addLaunchConfigurations(dir, mayEdit)]
  return { results, text: readFileSync(path, 'utf8') }
}

const namesIn = (text: string): unknown =>
  JSON.parse(runInNewContext(`JSON.stringify((${text}\n).configurations.map(({ name }) => name))`) as string)

test.each([undefined, '', '{}', '{ "version": "0.2.0" }', '\ufeff{ "configurations": [] }'])(
  'adds the debug configurations only once to a launch.json that contains %j',
  (before) => {
    const { results, text } = update(before)
    expect(results).toEqual(['added', 'unchanged'])
    expect(namesIn(text)).toEqual(ours)
  },
)

test("keeps the user's configurations and comments", () => {
  const { text } = update('// top\n{ "configurations": [\n  { "name": "mine" }, // note\n], }')
  expect(namesIn(text)).toEqual(['mine', ...ours])
  expect(text).toMatch(/^\/\/ top\n[^]*\/\/ note\n/)
})

test.each([
  ['{ "configurations": [', true, 'unreadable'],
  ['{ "configurations": [] }', false, 'unchanged'],
])('a launch.json that contains %j is left unchanged when mayEdit is %s', (before, mayEdit, result) => {
  expect(update(before, mayEdit)).toEqual({ results: [result, result], text: before })
})

test("the repository's own launch.json is up to date", () => {
  const { configurations } = JSON.parse(readFileSync(join(projectRoot, launchFile), 'utf8'))
  expect(configurations).toEqual(launchConfigurations(projectRoot))
})

test("adds the missing Vitest settings once, and keeps the user's own values, comments, and configuration", () => {
  const dir = dirWith({ [settingsFile]: '{\n  "vitest.debugExclude": [] // mine\n}', 'vite.config.js': '' })
  expect([addVitestSettings(dir, true), addVitestSettings(dir, true)]).toEqual(['added', 'unchanged'])
  expect(readFileSync(join(dir, settingsFile), 'utf8')).toBe(`{
  "vitest.debugExclude": [],
  "vitest.configSearchPatternInclude": "{vite.config.js,labs/message-board/vitest.config.ts}" // mine
}`)
})

test("the repository's own settings also serve a class's repository, which has another root configuration", () => {
  expect(JSON.parse(readFileSync(join(projectRoot, settingsFile), 'utf8'))).toEqual({
    ...vitestSettings(projectRoot),
    'vitest.configSearchPatternInclude':
      '{vitest.labs.config.ts,vitest.config.mts,labs/message-board/vitest.config.ts}',
  })
})
