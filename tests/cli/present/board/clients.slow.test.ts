/** Runs the lab board's terminal and simulated clients against a real server. */
import { PassThrough } from 'node:stream'
import { expect, onTestFinished, test, vi } from 'vitest'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { WatchSession } from '../../../../cli/labs/watch/watch-session.ts'
import { SimulatedStudent } from '../../../../cli/present/rehearse/simulated-student.ts'
import { helpQueueEntry, labBoardPath, labBoardsEntry } from '../../../../stage/protocol/lab-board.ts'
import { labWorkPath } from '../../../../stage/protocol/messages.ts'
import { openRoom, type RoomOptions } from '../../../stage/support/room.ts'

const lab = '03-gossip'

async function open(options: RoomOptions = {}) {
  const room = await openRoom({ labs: [lab], ...options })
  onTestFinished(room.close)
  return { room, presenter: await room.presenter() }
}

test('a simulated student gets stuck and asks, and recovers once their rule is shown, even without --share', async () => {
  const { room, presenter } = await open({ shared: undefined })
  const script = { lab, tasks: ['deliver', 'spread'], bugs: [{ failure: { task: 'spread', rule: 'gossip/reach' } }] }
  const student = new SimulatedStudent(room.url, script, { number: 0, name: 'Ada' }, () => 0.2)
  onTestFinished(() => student.leave())
  await student.start()
  await student.attempt('gossip/no-echo')
  expect(await presenter.until((queue) => queue.length > 0, helpQueueEntry)).toMatchObject([
    { name: 'Ada', state: 'stuck' },
  ])
  await student.attempt('gossip/reach')
  await presenter.until((queue) => queue.length === 0, helpQueueEntry)
  expect(presenter.state.get(labBoardsEntry)).toMatchObject([{ groups: [] }])
})

test('`lab watch` sends the answers to its prompts, and can withdraw them', async () => {
  const { room, presenter } = await open()
  const session = new WatchSession({ address: room.url, from: 'one', name: 'Ann' }, findManifest(lab), () => {})
  onTestFinished(() => session.close())
  const input = new PassThrough()
  const lines = ['\n', 'Row 2\n', 'Why?\n']
  const output = new PassThrough().on('data', () => setImmediate(() => input.write(lines.shift())))
  const spies = [
    vi.spyOn(process, 'stdin', 'get').mockReturnValue(input),
    vi.spyOn(process, 'stdout', 'get').mockReturnValue(output),
  ]
  const asking = session.ask({ line: () => {}, dim: String }, 'Sent twice')
  for (const spy of spies) spy.mockRestore()
  await asking
  expect(session.notice).toContain('number 1 in line')
  expect(await presenter.until((queue) => queue.length > 0, helpQueueEntry)).toMatchObject([
    { name: 'Ann', seat: 'Row 2', question: 'Why?', error: 'Sent twice' },
  ])
  await session.withdraw()
  expect(session.isWaiting).toBe(false)
})

test('code that doesn’t compile reaches the board, which only the presenter can control', async () => {
  const { room, presenter } = await open()
  const post = (path: string, body: object) => fetch(room.url + path, { method: 'POST', body: JSON.stringify(body) })
  const sent = await post(labWorkPath, { from: 'one', lab, files: { 'gossip.ts': '{' } })
  expect(await sent.json()).toEqual({ number: 1, problem: 'Unexpected end' })
  const [{ sentCode }] = await presenter.until((boards) => boards.length > 0, labBoardsEntry)
  expect((await post(labBoardPath, { action: 'preview-code', id: sentCode[0].id })).status).toBe(403)
})
