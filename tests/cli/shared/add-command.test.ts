import { join } from 'node:path'
import { expect, test } from 'vitest'
import { addCommand, npmInstall } from '../../../cli/shared/add-command.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import { dirWith } from '../support/class.ts'

test.each([
  [[], `${npmInstall} --save-dev --save-exact a@1`],
  [['app/yarn.lock'], 'yarn add --dev --exact a@1'],
  [['app/bun.lock'], 'bun add --dev --exact a@1'],
  [['app/bun.lockb'], 'bun add --dev --exact a@1'],
  [['yarn.lock'], `${npmInstall} --save-dev --save-exact a@1`],
  [['package.json', 'pnpm-lock.yaml'], 'pnpm add --ignore-scripts --save-dev --save-exact a@1'],
  [['package.json', 'yarn.lock', 'app/package-lock.json'], `${npmInstall} --save-dev --save-exact a@1`],
  [['app/pnpm-lock.yaml', 'app/package-lock.json'], 'pnpm add --ignore-scripts --save-dev --save-exact a@1'],
])('uses the package manager of the nearest project among %j', (lockFiles, command) => {
  const dir = dirWith(Object.fromEntries(lockFiles.map((file) => [file, ''])))
  expect(addCommand(join(dir, 'app'), { a: '1' })).toBe(command)
})

test("doesn't pin the versions if exact is false", () => {
  expect(addCommand(createTempDir(), { a: '1', b: '2' }, { exact: false })).toBe(`${npmInstall} --save-dev a@1 b@2`)
})
