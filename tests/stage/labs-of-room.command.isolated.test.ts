import { cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { tellRoom } from '../../cli/labs/room.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { roomInLabsEntry, volunteersEntry } from '../../stage/messages.ts'
import { call } from '../cli/support/peerlab.ts'
import { unusedPort } from '../cli/support/ports.ts'
import { openRoom } from './support/room.ts'

/** The command looks for it once, when it is loaded. */
const workspace = vi.hoisted(() => {
  const [fs, os] = [process.getBuiltinModule('fs'), process.getBuiltinModule('os')]
  return (process.env['PEERLAB_WORKSPACE'] = fs.mkdtempSync(`${os.tmpdir()}/peerlab student `))
})

test('the room is told of a lab that is shown, then of each check, and missed by nobody when it is gone', async () => {
  const room = await openRoom()
  onTestFinished(() => rmSync(workspace, { recursive: true, force: true }))
  const labs = join('labs', '00-hello')
  for (const folder of [room.folder, workspace])
    cpSync(join(projectRoot, labs), join(folder, labs), { recursive: true })
  cpSync(join(projectRoot, 'solutions', '00-hello', 'hello.ts'), join(workspace, labs, 'hello.ts'))
  const lab = (...args: readonly string[]) => call(['lab', ...args])
  const leader = await room.leader()

  expect(await lab('show')).toMatchObject({ code: 2, stderr: expect.stringContaining('lab show 00-hello --room') })
  const nobody = `localhost:${await unusedPort()}`
  expect(await lab('show', '--room', nobody)).toMatchObject({ code: 3, stderr: expect.stringContaining(nobody) })
  const shown = await lab('show', '--name', 'Ann', '--room', room.url.replace('http://', ''))
  expect(shown).toMatchObject({ code: 0, stdout: expect.stringContaining('labs/00-hello/hello.ts (Ann, number 1)') })
  await leader.until((all) => all?.[0]?.name === 'Ann', volunteersEntry)

  expect(await lab('check', 'hello')).toMatchObject({ code: 0, stderr: '' })
  await leader.until((told) => told?.['00-hello']?.passed.answer === 1, roomInLabsEntry)
  await room.close()
  // Nothing comes of it, also no error that nobody catches.
  tellRoom('00-hello', Promise.resolve(['answer']))
  await expect(fetch(room.url)).rejects.toThrow('fetch failed')
})

test('whoever joins plays with the files of the lab, and hears at once of a lab without a game', async () => {
  const played: unknown[] = []
  const play = async (_lab: string, players: readonly unknown[]) => JSON.stringify(played.push(...players))
  const room = await openRoom({ labs: ['00-hello', '10-swarm'], arena: { labs: ['10-swarm'], play } })
  onTestFinished(() => rmSync(workspace, { recursive: true, force: true }))
  onTestFinished(() => room.close())
  cpSync(join(room.folder, 'labs'), join(workspace, 'labs'), { recursive: true })
  const joined = (lab: string) => call(['lab', 'join', lab, '--once', '--name', 'Ann', '--room', room.url])
  expect(await joined('swarm')).toMatchObject({ code: 0, stdout: expect.stringContaining('plays in the arena (Ann') })
  expect(played[0]).toMatchObject({ name: 'Ann', files: { 'tit-for-tat.ts': expect.stringContaining('TitForTat') } })
  expect(await joined('hello')).toMatchObject({ code: 2, stderr: expect.stringContaining('00-hello has no game') })
})
