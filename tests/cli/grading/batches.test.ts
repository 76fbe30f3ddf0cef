/** News for the table of 05-eclipse goes to the sandbox in batches. No verdict may depend on that. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { judgeTask, LocalSubject, publicDraw, type NodeEvent, type Subject } from '@peerlab/engine/judging'
import { expect, test, vi } from 'vitest'
import { stepName } from '../../../cli/grading/step-name.ts'
import { foldersOf } from '../../../cli/labs/lab-folders.ts'
import { withBatches } from '../../../labs/05-eclipse/contract/batched-subject.ts'
import { contract } from '../../../labs/05-eclipse/contract/index.ts'
import { PeerTable } from '../../../solutions/05-eclipse/peer-table.ts'
import { isolatedSource, isolatedSubjects, printed, steps } from './isolated.ts'

const command = (type: string, now = 0): NodeEvent => ({ kind: 'command', now, command: { type } })

test('a batch is quiet only if no handler throws, prints or has an effect, and all its steps count', async () => {
  const subject = await isolatedSource(`export class Probe {
      times: number[] = []
      constructor(readonly host: any) {}
      onCommand({ type }: any) {
        this.times.push(this.host.now)
        ${stepName}()
        if (type === 'throw') throw new Error()
        if (type === 'print') console.log('a')
        if (type === 'report') this.host.report('times', this.times)
      }
    }`)
  subject.create({ class: 'Probe', node: 0, address: 0, neighbors: [], stream: [1, 2, 3, 4], storage: [], options: {} })
  const before = steps
  expect(subject.deliverQuietly!(0, [command('a\tb', 1), command('a', 2), command('a', 3)])).toBe(true)
  expect(steps - before).toBe(3)
  expect(subject.deliver(0, command('report', 4))).toMatchObject({ effects: [{ detail: [1, 2, 3, 4] }] })
  for (const type of ['throw', 'print', 'report'])
    expect(subject.deliverQuietly!(0, [command('a'), command(type), command('a')])).toBe(false)
})

test('each node gets its news in order, at most 16 at a time, before anything else and before the end', async () => {
  const asked: string[] = []
  const note = (what: string) => (asked.push(what), { ok: true, effects: [], value: null } as const)
  const subject: Subject = {
    ...{
      create: () => note('create'),
      deliver: () => note('deliver'),
      remove: () => note('remove'),
      call: () => note('call'),
    },
    deliverQuietly: (node, events) => note(`${node}: ${events[0]!.now} to ${events.at(-1)!.now}`).ok,
  }
  await withBatches(
    async () => subject,
    (batched) => {
      let now = 0
      const tell = (node = 1): unknown => batched.deliver(node, command('hear', ++now))
      while (now < 17) tell()
      tell(2)
      batched.deliver(2, command('choose'))
      for (const other of [
        () => batched.remove(1),
        () => batched.create({} as never),
        () => batched.call('f', []),
        () => 0,
      ]) {
        tell()
        other()
      }
    },
  )
  expect(asked.join(', ')).toBe(
    '1: 1 to 16, 1: 17 to 17, 2: 18 to 18, deliver, 1: 19 to 19, remove, 1: 20 to 20, create, 1: 21 to 21, call, 1: 22 to 22',
  )
})

const attack = contract.tasks(publicDraw).find(({ id }) => id === 'attack')!
const solution = readFileSync(join(foldersOf('05-eclipse').solution, 'peer-table.ts'), 'utf8')

test('the solution gets the verdict that it gets without a sandbox, in one attempt', async () => {
  const subjects = vi.fn(await isolatedSubjects(solution))
  const direct = await judgeTask(attack, async () => new LocalSubject({ PeerTable }))
  expect([await judgeTask(attack, subjects), subjects.mock.calls.length]).toEqual([direct, 1])
})

test.each([
  ['throws', "throw new Error('too late')", 'crashed'],
  ['prints', 'console.log(this.#host.now)', 'passed'],
])('a table that %s in the middle of an attack is judged as without batches', async (_, late, status) => {
  const subjects = await isolatedSubjects(
    solution.replace('answered(address: Address): void {', `$& if (this.#host.now > 600_000) ${late};`),
  )
  const verdict = await judgeTask(attack, subjects)
  const withThem = printed
  const oneByOne = await judgeTask(attack, async () => Object.assign(await subjects(), { deliverQuietly: undefined }))
  expect(verdict).toEqual(oneByOne)
  expect([verdict.status, printed]).toEqual([status, withThem + withThem])
})
