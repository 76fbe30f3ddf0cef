import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import { CommandProcess } from '../../support/peerlab.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

/** Gives the tests of one file a shared workspace with a new module, `two-hops`. */
export function useNewModule() {
  const folder = createTempDir()
  let commands: CommandProcess
  const peerlab = (...args: readonly string[]) => commands.run(args, { cwd: folder })
  const inFolder = (path: string): string => join(folder, path)

  beforeAll(async () => {
    commands = new CommandProcess({ PEERLAB_WORKSPACE: folder })
    const manifest = { name: 'mine', dependencies: { peerlab: 'file:peerlab.tgz', other: '1.0.0' } }
    writeFileSync(inFolder('package.json'), JSON.stringify(manifest))
    expect(await peerlab('module', 'new', 'two-hops')).toMatchObject({ code: 0, stderr: '' })
  })
  afterAll(() => commands.end())
  return { folder, inFolder, peerlab }
}
