import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import manifest from '../../../cli/package.json' with { type: 'json' }
import { launcher, peerlab, start } from '../support/peerlab.ts'

describe('the launcher', () => {
  it('ignores the package.json and tsconfig.json in the current directory', async () => {
    const folder = createTempDir()
    writeFileSync(join(folder, 'tsconfig.json'), 'invalid JSON')
    writeFileSync(join(folder, 'package.json'), '{ "type": "commonjs" }')
    const result = await peerlab(['--version'], { cwd: folder })
    expect(result).toEqual({ code: 0, stdout: `${manifest.version}\n`, stderr: '' })
  })

  it('suggests "npm ci" and exits with code 3 if the dependencies aren\'t installed', async () => {
    const bin = join(createTempDir(), 'not installed', 'cli', 'bin')
    mkdirSync(bin, { recursive: true })
    copyDirectory(dirname(launcher), bin)
    writeFileSync(join(bin, 'package.json'), '{ "type": "module" }')
    const { code, stdout, stderr } = await peerlab(['--version'], { script: join(bin, 'peerlab.js') })
    expect({ code, stdout }).toEqual({ code: 3, stdout: '' })
    expect(stderr.trimEnd().split('\n')).toHaveLength(2)
    expect(stderr).toContain('Run "npm ci" in')
  })

  it('exits without an error when stdout is closed early', async () => {
    const child = start(['scenarios', '--json'])
    child.stdout!.destroy()
    child.stderr!.setEncoding('utf8')
    let stderr = ''
    child.stderr!.on('data', (chunk: string) => (stderr += chunk))
    const [code] = (await once(child, 'close')) as [number]
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  })
})
