import { fork, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { copyDirectory } from '../../../../shared/copy-directory.ts'
import { launchConfigurations } from '../../../../cli/setup/init/launch-config.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { InspectorClient } from '../../support/inspector-client.ts'
import { labsFolder } from '../../../../cli/grading/lab/lab-folders.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

test("pauses at the student's breakpoint and then in the failing handler", { timeout: 120_000 }, async () => {
  const workspace = createTempDir()
  const file = join(workspace, 'labs', '03-gossip', 'gossip.ts')
  copyDirectory(join(labsFolder, '03-gossip'), dirname(file))
  const solution = readFileSync(join(projectRoot, 'solutions', '03-gossip', 'gossip.ts'), 'utf8')
  const source = solution.replace('.filter((peer) => peer !== from)', '')
  writeFileSync(file, source)
  const lineOf = (text: string): number => source.split('\n').findIndex((line) => line.includes(text)) + 1

  const args = [join(projectRoot, 'cli', 'bin', 'peerlab.js'), 'lab', 'debug', '03-gossip/once', '--port', '0']
  const command = spawn(process.execPath, args, { env: { ...process.env, PEERLAB_WORKSPACE: workspace } })
  const closed = once(command, 'close')
  onTestFinished(async () => {
    command.kill()
    await closed
  })
  let stdout = ''
  let stderr = ''
  command.stdout.on('data', (data: Buffer) => (stdout += data.toString()))
  while (!/ws:\S+\s/.test(stderr)) stderr += String((await once(command.stderr, 'data'))[0])
  const [url] = /ws:\S+/.exec(stderr)!
  expect(url).toContain('ws://127.0.0.1:')

  const client = await InspectorClient.attach(url)
  await client.setBreakpoint(file, lineOf('this.#rumors.set('), 'peerlab.node === 1')
  await client.send('Runtime.runIfWaitingForDebugger')
  expect(await client.paused()).toEqual({ file, line: lineOf('this.#rumors.set(') })
  await client.send('Debugger.resume')
  expect(await client.paused()).toEqual({ file, line: lineOf('  onMessage(') + 1 })
  const variables = '[peerlab.node, peerlab.name(from), message.id, this.#rumors.size]'
  expect(await client.evaluate(variables)).toEqual([0, 'node 1', 'm0', 0])
  await client.send('Debugger.stepOver')
  expect(await client.paused()).toEqual({ file, line: lineOf('this.#onRumor(') })

  client.close()
  expect(await closed).toEqual([0, null])
  expect(stdout).toMatch(launchConfigurations(workspace)[0].serverReadyAction.pattern)
  expect(stdout).toMatch(/it sent m0 back to node 1[^]*Pausing in node 0's onMessage at 60 ms/)
})

test("reuses the inspector that VS Code's debug terminal has opened", { timeout: 60_000 }, async () => {
  const replay = fork(join(projectRoot, 'cli', 'labs', 'debug', 'debugged-process.ts'), {
    execArgv: ['--inspect=127.0.0.1:0'],
    env: { ...process.env, VSCODE_INSPECTOR_OPTIONS: '{}' },
    silent: true,
  })
  onTestFinished(() => void replay.kill())
  replay.send({ script: { code: '() => ({})', url: 'lab.js', firstLine: 0 }, message: '', port: 0 })
  expect((await replay.stdout.toArray()).join('')).toContain('The replay has ended.')
})
