import { expect, test } from 'vitest'
import { sampleFigures } from '../../course/failures/figures.ts'
import { fakeGrader, type FakeResult } from '../support/fake-grader.ts'
import { Transcript } from './transcript.ts'
import { compiler, failing, setUpWatching, watching } from './watching.ts'
import { pingStarter } from './sample-labs.ts'

setUpWatching()

const diagram = {
  sentence: { should: 'Node 2 should reply to node 1', but: 'it sent `x` to node 0' },
  setting: 'in a ring of 3 nodes',
  note: 'Node 0 is down.',
  figure: sampleFigures().sequence,
  state: { event: 0, title: 'Node 2', rows: [{ name: '#peer', value: '0', change: '1' }] },
  code: { file: 'ping.ts', line: 4, method: 'onMessage', note: 'Sent x' },
}
const failure = {
  status: 'failed',
  message: 'no pong',
  diagram,
  seed: 11,
  details: { explanation: { replay: 'link' } },
}
const firstAttempt = { verdicts: [{ task: 'reply', ...failure }, ...failing('retry').verdicts], output: 'one\ntwo\n' }

function startWatching(options) {
  const session = new Transcript()
  const { after, screenAfter, quit } = watching(options)
  const press = async (key, note) => session.screen(`${key ?? 'start'}: ${note}`, await screenAfter(key))
  return { session, press, after, screenAfter, quit }
}

test('the screens lead a student from the first failure to the next lab', async () => {
  let found: FakeResult = firstAttempt
  const search = { runs: 7, budget: 2000, tried: { delay: 5, drop: 2 }, skipped: ['restart'] }
  const grader = fakeGrader((_, { tasks: [{ id: task }] }) => {
    if (task === 'fuzzer-1') return { verdicts: [{ task, status: 'passed', search }] }
    return task === 'fuzzer-2'
      ? { verdicts: [{ task, ...failure, diagram: { ...diagram, figure: undefined }, search }] }
      : found
  })
  compiler.output = 'ping.ts(3,1): error TS1: No such name.'
  const { session, press, after, screenAfter, quit } = startWatching({ isTTY: true })
  session.edit('The student has changed the starter.', 'labs/ping/ping.ts', `${pingStarter}\n`)
  await press(undefined, "the task's text comes first")
  await press('r', 'after an attempt, the evidence comes first')
  await press('m', 'the first page')
  await screenAfter('m')
  await press('m', 'the last page')
  compiler.output = ''
  found = failing('retry')
  await screenAfter('r')
  await press('h', "the next task's answer builds on missing code")
  expect(await after('n'), 'n does nothing until the core tasks pass').toEqual([])
  found = { verdicts: ['reply', 'retry'].map((task) => ({ task, status: 'crashed', message: `${task} threw` })) }
  await screenAfter('h')
  await press('r', 'an exception also fails the first task')
  found = failing('reply')
  await press('r', 'an edit breaks the first task')
  found = failing('backoff')
  await press('r', 'the core tasks pass')
  await press('f', 'the code survives a search')
  await press('f', 'the next search breaks it')
  await screenAfter('x')
  found = { measured: [{ name: 'Packets', value: 4, limit: 5 }] }
  await press('r', 'every task passes')
  expect(await screenAfter('s')).toMatch(/^your ping\.ts +│ reference solution$/m)
  expect(await screenAfter('n')).toMatch(/^relay [^]*\nYou've completed every lab in this directory\.\n/)
  await quit()
  await expect(session.text).toMatchFileSnapshot('snapshots/watch.txt')
  expect(grader.reference.mock.calls.map(([{ id }]) => id)).toEqual(['ping', 'relay'])
})

test("a screen reader gets the report of lab check, followed by the evidence and the task's text", async () => {
  fakeGrader(() => firstAttempt)
  const { session, press, screenAfter, quit } = startWatching({ plain: true })
  await screenAfter()
  await press('h', 'the first hint')
  await quit()
  await expect(session.text).toMatchFileSnapshot('snapshots/watch-plain.txt')
})
