import { appendFileSync, cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { reportProgress } from '../../../cli/labs/report-progress.ts'
import { projectRoot, workspaceRoot } from '../../../cli/shared/project.ts'
import { labTrackEntry } from '../../../stage/protocol/lab-board.ts'
import { volunteersEntry } from '../../../stage/protocol/messages.ts'
import { call } from '../../cli/support/peerlab.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { openRoom } from '../support/room.ts'

test('`lab send` and `lab check` report progress to the workshop session, and ignore reporting errors after the server stops', async () => {
  const room = await openRoom({ labs: ['00-hello'] })
  const labs = join('labs', '00-hello')
  cpSync(join(projectRoot, 'solutions', '00-hello', 'hello.ts'), join(workspaceRoot, labs, 'hello.ts'))
  const lab = (...args: readonly string[]) => call(['lab', ...args])
  const presenter = await room.presenter()

  expect(await lab('send')).toMatchObject({ code: 2, stderr: expect.stringContaining('lab send 00-hello --session') })
  const unusedAddress = `localhost:${await unusedPort()}`
  expect(await lab('send', '--session', unusedAddress)).toMatchObject({
    code: 3,
    stderr: expect.stringContaining(unusedAddress),
  })
  const shown = await lab('send', '--name', 'Ann', '--session', room.url.replace('http://', ''))
  expect(shown).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('labs/00-hello/hello.ts to the presenter (Ann, number 1)'),
  })
  await presenter.until((all) => all?.[0]?.name === 'Ann', volunteersEntry)

  expect(await lab('check', 'hello')).toMatchObject({ code: 0, stderr: '' })
  await presenter.until((track) => track?.tasksPassed === 1, labTrackEntry('00-hello'))
  await room.close()
  // Reporting progress after the server has stopped must not cause an unhandled rejection.
  expect(await reportProgress('00-hello', Promise.resolve({ passed: ['answer'] }))).toBeUndefined()
  await expect(fetch(room.url)).rejects.toThrow('fetch failed')
})

test('`lab join` submits the lab’s files to the arena, and fails immediately if the lab has no arena', async () => {
  const played: unknown[] = []
  const play = async (_lab: string, players: readonly unknown[]) => JSON.stringify(played.push(...players))
  const room = await openRoom({ labs: ['00-hello', '10-swarm'], arena: { labs: ['10-swarm'], play } })
  onTestFinished(() => room.close())
  copyDirectory(join(room.folder, 'labs'), join(workspaceRoot, 'labs'))
  const joinArena = (lab: string) => call(['lab', 'join', lab, '--once', '--name', 'Ann', '--session', room.url])
  expect(await joinArena('swarm')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('in the arena (Ann'),
  })
  expect(played[0]).toMatchObject({ name: 'Ann', files: { 'tit-for-tat.ts': expect.stringContaining('TitForTat') } })
  expect(await joinArena('hello')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("00-hello doesn't have an arena"),
  })
})

test('`lab join` sends only the helpers that the lab imports', async () => {
  const played: { readonly files?: object }[] = []
  const play = async (_lab: string, players: readonly object[]) => JSON.stringify(played.push(...players))
  const room = await openRoom({ labs: ['10-swarm'], arena: { labs: ['10-swarm'], play } })
  onTestFinished(() => room.close())
  copyDirectory(join(room.folder, 'labs'), join(workspaceRoot, 'labs'))
  const dir = join(workspaceRoot, 'labs', '10-swarm')
  appendFileSync(join(dir, 'tit-for-tat.ts'), "\nimport './rank.mjs'\n")
  for (const name of ['rank.mts', 'rank.mjs', 'draft.ts']) writeFileSync(join(dir, name), 'export {}')
  await call(['lab', 'join', 'swarm', '--once', '--session', room.url])
  expect(Object.keys(played[0]!.files!).sort()).toEqual(['rank.mts', 'tit-for-tat.ts'])
})
