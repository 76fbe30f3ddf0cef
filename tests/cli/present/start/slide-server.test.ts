import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { SlideServer } from '../../../../cli/present/start/slide-server.ts'
import { unusedPort } from '../../support/ports.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

let folder: string

beforeEach(() => void (folder = createTempDir()))

/** Starts a fake server that prints these lines and exits with an error. */
async function failingServer(lines: readonly string[]): Promise<SlideServer> {
  const program = join(folder, 'program.mjs')
  writeFileSync(program, `console.error(${JSON.stringify(lines.join('\n'))})\nprocess.exitCode = 1\n`)
  return new SlideServer(join(folder, 'slides.md'), await unusedPort(), { program })
}

describe('when the slide server fails to start, the error', () => {
  it("the startup error explains an OS error found in the slide server's output", async () => {
    const server = await failingServer([
      'failed to load config',
      `Error: EROFS: read-only file system, open '${folder}'`,
    ])
    await expect(server.ready()).rejects.toMatchObject({
      message: `Can't write because the disk is read-only: ${folder}`,
      fix: expect.stringContaining('Copy Peerlab'),
      exitCode: 3,
    })
  })

  it('the startup error reports a missing package', async () => {
    const server = await failingServer([
      "Error [ERR_MODULE_NOT_FOUND]: Cannot find package 'vite' imported from server.js",
    ])
    await expect(server.ready()).rejects.toMatchObject({
      message: "The installation is incomplete: Cannot find package 'vite' imported from server.js",
      fix: expect.stringContaining('npm ci'),
    })
  })

  it("the startup error quotes Slidev's message without the stack trace", async () => {
    const server = await failingServer([
      'starting',
      '    at failed (server.js:1:1)',
      '\x1b[31mError: no such theme\x1b[0m',
    ])
    await expect(server.ready()).rejects.toMatchObject({
      message: 'The slide server failed to start.',
      fix: 'Slidev reported: Error: no such theme',
    })
  })
})
