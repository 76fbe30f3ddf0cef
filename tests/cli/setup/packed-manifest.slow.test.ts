/** Tests how npx finds the CLI in a clone. tests/e2e/package/every-npm.release.test.ts covers other npm versions. */
import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import { createTempDir } from '../../support/temp-dir.ts'
import cli from '../../../cli/package.json' with { type: 'json' }
import { projectRoot } from '../../../cli/shared/project.ts'

let folder: string

beforeEach(() => void (folder = createTempDir()))

it("npx runs a clone's CLI without installing anything", () => {
  const env = { ...process.env, npm_config_cache: folder, npm_config_ignore_scripts: 'true' }
  const options = { cwd: projectRoot, env, encoding: 'utf8', shell: process.platform === 'win32' } as const
  expect(execFileSync('npx', ['peerlab', '--version'], options)).toContain(`${cli.version}\n`)
  expect(existsSync(join(folder, '_npx'))).toBe(false)
})
