import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../cli/grading/lab/starter.ts'
import { call, waitForExit, launcher, peerlab, start } from '../support/peerlab.ts'
import { labsFolder } from '../../../cli/grading/lab/lab-folders.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const live = ['live', 'gossip']
const root = resolve(import.meta.dirname, '..', '..', '..')

/** Creates a workspace whose gossip lab contains this code. */
function workspaceWith(text: string): string {
  const workspace = createTempDir()
  copyDirectory(labsFolder, join(workspace, 'labs'))
  writeFileSync(join(workspace, 'labs', '03-gossip', 'gossip.ts'), text)
  return workspace
}

describe('peerlab live with invalid usage', () => {
  it.each([
    ['--set style=pull --set period=1 --set loss=1', /more than 100,000 events.*\n.*a longer period/],
    ['--lab 03-gossip --set style=push', /can't run with style=push\. Use style=gossip\.\n/],
  ])('refuses %s after a dry run, before it starts a node', async (flags, message) => {
    const stderr = expect.stringMatching(message)
    expect(await call([...live, ...flags.split(' ')])).toEqual({ code: 2, stdout: '', stderr })
  })

  it.skipIf(process.platform === 'win32')("explains how to raise the open file limit if it's too low", async () => {
    const command = `ulimit -n 256 && exec "${process.execPath}" "${launcher}" live gossip --nodes 60`
    const { code, stderr } = await waitForExit(spawn('sh', ['-c', command], { stdio: ['ignore', 'pipe', 'pipe'] }))
    expect(code).toBe(3)
    expect(stderr).toMatch(/needs about 640 open files, but the system limit is 256\./)
    expect(stderr).toContain('ulimit -n 1024')
  })
})

describe.concurrent('peerlab live', () => {
  it('floods a real network with as many messages as the simulator', async () => {
    const { code, stdout, stderr } = await call([...live, '--nodes', '7', '--seed', '3', '--set', 'style=flood'])
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    expect(stdout).toMatch(/^Gossip on real connections, seed 3, with style=flood, degree=6\n/)
    expect(stdout).toContain('7 js-libp2p nodes on 127.0.0.1, 21 connections (TCP, Noise, Yamux)')
    expect(stdout).toMatch(/^ +informed +100% +100%$[^]*^ +messages +36 +36$/m)
    expect(stdout).toMatch(/^ {2}✓ every online node receives every rumor$/m)
    expect(stdout).toMatch(/no events remain\. Stopped all 7 nodes\.\nReplay .*seed=3;.*style=flood/)
  })

  it('prints exactly the documented keys with --json', async () => {
    const { code, stdout, stderr } = await call([...live, '--nodes', '4', '--seed', '3', '--json'])
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    const result = JSON.parse(stdout) as { readonly [key: string]: object }
    const { stdout: help } = await call(['live', '--help'])
    const fields = /^JSON fields:\n([^]+?)\n\n/m.exec(help)![1]!
    const documented = fields.match(/(?<=^ {2})\w+(?:, \w+)*/gm)!.flatMap((names) => names.split(', '))
    expect(Object.keys(result)).toEqual(documented)
    expect(result).toMatchObject({ scenario: 'gossip', seed: 3, nodes: 4, connections: 4, reason: 'idle', refused: 0 })
    expect(Object.keys(result['latency']!)).toEqual(['mean', 'least', 'most', 'held'])
    expect(Object.keys(result['measured']!)).toEqual(Object.keys(result['simulated']!))
    expect(result['checks']).toContainEqual({ title: 'all ports are released after the run', passed: true })
  })

  it("runs the student's code and exits with code 1 if a check fails", async () => {
    const args = [...live, '--nodes', '4', '--seed', '3', '--set', 'period=20', '--lab', '03-gossip']
    const solution = readFileSync(join(root, 'solutions', '03-gossip', 'gossip.ts'), 'utf8')
    const solved = await peerlab(args, { env: { PEERLAB_WORKSPACE: workspaceWith(solution) } })
    expect(solved).toMatchObject({ code: 0, stderr: '' })
    expect(solved.stdout).toContain('with period=20, degree=2, your code from lab 03-gossip')
    // The starter doesn't report or forward anything.
    const starter = workspaceWith(starterText(findManifest('03-gossip'), 'gossip.ts'))
    const unsolved = await peerlab(args, { env: { PEERLAB_WORKSPACE: starter } })
    expect(unsolved).toMatchObject({ code: 1, stderr: '' })
    expect(unsolved.stdout).toMatch(
      /✗ a node reports each rumor .+ when it first receives it\n {4}expected: .+\n {4}actual: .+ reported nothing/,
    )
  })

  it.skipIf(process.platform === 'win32')('stops all nodes and exits cleanly on Ctrl+C', async () => {
    const child = start([...live, '--nodes', '4', '--seed', '3', '--set', 'style=pull', '--set', 'period=60000'])
    const end = waitForExit(child)
    await once(child.stdout!, 'data')
    child.kill('SIGINT')
    const { code, stdout, stderr } = await end
    expect({ code, stderr }).toEqual({ code: 130, stderr: 'Interrupted. All nodes have been shut down.\n' })
    expect(stdout).toMatch(/^Gossip on real connections.+\n4 js-libp2p nodes.+\n$/)
  })
})
