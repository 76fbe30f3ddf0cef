import { once } from 'node:events'
import fs, { mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { OutputFile } from '../../../cli/shared/output-file.ts'
import { call } from '../support/peerlab.ts'
import { close } from '../support/ports.ts'
import { replaceBuiltin } from '../support/replace-builtin.ts'
import { createTempDir } from '../../support/temp-dir.ts'

let folder: string

beforeEach(() => {
  folder = createTempDir()
})

/** Until the test ends, the disk fills up halfway through each write. */
function fillDisk(): void {
  const write = fs.writeFileSync
  const restore = replaceBuiltin(fs, 'writeFileSync', (path: string, data: Uint8Array) => {
    write(path, data.subarray(0, data.length / 2))
    throw Object.assign(new Error(`ENOSPC: no space left on device, write`), { code: 'ENOSPC' })
  })
  onTestFinished(restore)
}

describe('an output file', () => {
  it('an output file is written completely, and no temporary file remains', () => {
    const file = new OutputFile(join(folder, 'slides.pdf'))
    file.check()
    expect(readdirSync(folder)).toEqual([])
    file.write(Buffer.from('new'))
    expect(readdirSync(folder)).toEqual(['slides.pdf'])
    expect(readFileSync(file.path, 'utf8')).toBe('new')
  })

  it('when the disk is full, an output file keeps its old content and no temporary file remains', () => {
    const path = join(folder, 'slides.pdf')
    writeFileSync(path, 'old')
    fillDisk()
    for (const each of [path, join(folder, 'new.pdf')]) {
      const write = (): void => new OutputFile(each).write(Buffer.from('new'))
      expect(write).toThrow(`Couldn't write ${each}: the disk is full.`)
    }
    expect(readdirSync(folder)).toEqual(['slides.pdf'])
    expect(readFileSync(path, 'utf8')).toBe('old')
  })

  it.skipIf(process.platform === 'win32')(
    'an output file is written through a symbolic link without replacing the link',
    () => {
      mkdirSync(join(folder, 'far'))
      writeFileSync(join(folder, 'far', 'real.pdf'), 'old')
      symlinkSync(join('far', 'real.pdf'), join(folder, 'link.pdf'))
      new OutputFile(join(folder, 'link.pdf')).write(Buffer.from('new'))
      expect(readFileSync(join(folder, 'far', 'real.pdf'), 'utf8')).toBe('new')
      expect(
        readdirSync(folder, { withFileTypes: true })
          .find(({ name }) => name === 'link.pdf')
          ?.isSymbolicLink(),
      ).toBe(true)
    },
  )

  // We use a socket so that a failing test can't damage a real device.
  it.skipIf(process.platform === 'win32')(
    "exporting never overwrites an output path that isn't a regular file",
    async () => {
      const path = join(folder, 'socket')
      const server = createServer().listen(path)
      await once(server, 'listening')
      const file = new OutputFile(path)
      file.check()
      expect(() => file.write(Buffer.from('new'))).toThrow(`Couldn't write ${path}: `)
      expect(statSync(path).isSocket()).toBe(true)
      expect(readdirSync(folder)).toEqual(['socket'])
      await close(server)
    },
  )
})

describe('peerlab export', () => {
  // Root can write to any ordinary directory, so we use a directory on a virtual file system.
  it.skipIf(process.platform === 'win32')("fails early if the output location isn't writable", async () => {
    const { code, stderr } = await call(['export', 'gossip', '--out', '/dev/fd/slides.pdf'])
    expect(code).toBe(3)
    expect(stderr).toMatch(/^Error: Couldn't write \/dev\/fd\/slides\.pdf: .+\.\n.+ --out\.\n$/)
  })
})
