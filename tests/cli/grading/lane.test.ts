/** A lane keeps one thread and one sandbox, and ends the one that takes too long. */
import { rmSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { folderOf } from '../../../cli/shared/built-part.ts'
import { Grader } from '../../../cli/grading/grader.ts'
import { Lane, type Outcome, type Patience } from '../../../cli/grading/lane.ts'
import { sourcesOfPrograms } from '../../../cli/grading/programs/programs.ts'
import type { LabScript } from '../../../course/labs/bundle.ts'
import { gossip } from '../support/class.ts'
import { onFakeMachine, programs, type Machine } from '../support/fake-machine.ts'

const patience: Patience = { answer: 10_000, end: () => Infinity }
const deliver = { kind: 'judge', task: 'deliver' } as const

function load(lane: Lane, { code }: Machine): Promise<Outcome> {
  return lane.load(programs, { code } as LabScript, { lab: gossip.id, key: undefined }, patience)
}

test('each load gets a new sandbox, and the thread stays until the lane is closed', () =>
  onFakeMachine(async (machine) => {
    const lane = new Lane({ by: 'bridge' })
    lane.kill()
    expect(lane.isLoaded).toBe(false)
    expect(await lane.leave()).toBeUndefined()
    lane.getReady(programs)
    await load(lane, machine)
    await load(lane, machine)
    expect(lane.isLoaded).toBe(true)
    expect(machine.started).toEqual(['thread', 'sandbox', 'sandbox'])
    expect(machine.alive()).toEqual(['sandbox', 'thread'])
    expect(await lane.leave()).toMatchObject({ signal: 'SIGKILL' })
    expect(lane.isLoaded).toBe(false)
    expect(machine.alive()).toEqual(['thread'])
    await load(lane, machine)
    await lane.close()
    expect(lane.isLoaded).toBe(false)
    expect(machine.alive()).toEqual([])
  }))

test('answers and printed text count only for the order that caused them', () =>
  onFakeMachine(async (machine) => {
    const lane = new Lane({ by: 'bridge' })
    await load(lane, machine)
    const printed: string[] = []
    for (machine.answers of [3, 5]) {
      const outcome = await lane.ask(deliver, patience, (text) => printed.push(text))
      expect(outcome).toMatchObject({ answer: { kind: 'verdict' }, late: undefined, answers: machine.answers })
    }
    expect(printed).toEqual(['deliver\n', 'deliver\n'])
    await lane.close()
  }))

test.each([
  ['the code after its limit', 'hangs', 1, Infinity, 'sandbox', 10],
  ['the judge after a minute', 'judge hangs', 1, Infinity, 'judge', 60],
  ['the judge after a minute for each thread', 'judge hangs', 2, Infinity, 'judge', 120],
  ['both when the time for all tasks is over', 'hangs', 1, 4500, 'both', 5],
] as const)('the clock ends %s', (_, reaction, count, total, late, seconds) =>
  onFakeMachine(async (machine) => {
    const lanes = Array.from({ length: count }, () => new Lane({ by: 'bridge' }))
    for (const lane of lanes) await load(lane, machine)
    machine.plan = { deliver: [reaction] }
    const began = performance.now()
    const outcome = await lanes[0]!.ask(deliver, { ...patience, end: () => began + total })
    expect(outcome).toMatchObject({ answer: { kind: 'lost' }, late })
    expect([seconds, seconds + 1]).toContain((performance.now() - began) / 1000)
    for (const lane of lanes.slice(1)) await lane.close()
    expect(machine.alive()).toEqual(late === 'sandbox' ? ['thread'] : [])
    await lanes[0]!.close()
  }),
)

test('the reference is measured without a sandbox, and a thread that failed is replaced', () =>
  onFakeMachine(async (machine) => {
    const lane = new Lane({ by: 'bridge' })
    const measure = () => lane.measure(programs, gossip.id, ['cost'])
    machine.plan = { measure: ['dies', new Error('no memory')] }
    await expect(measure()).rejects.toThrow('the reference of 03-gossip could not be judged')
    await expect(measure()).rejects.toThrow('no memory')
    expect(await measure()).toEqual({ measured: [], hasFuzzer: true })
    expect(machine.started).toEqual(['thread', 'thread'])
    await lane.close()
  }))

test('the grader measures a reference in all tasks, and only once', () =>
  onFakeMachine(async (machine) => {
    const id = `lab-of-test-${process.pid}`
    const sources = [...sourcesOfPrograms(), `solutions/${id}`]
    const kept = folderOf({ name: `reference-${id}`, sources, byTime: true })
    onTestFinished(() => rmSync(kept, { recursive: true, force: true }))
    const contractOf = programs.contractOf
    onTestFinished(() => void Object.assign(programs, { contractOf }))
    Object.assign(programs, { contractOf: async () => 'contract.js' })
    const grader = new Grader()
    const references = [await grader.reference({ ...gossip, id }), await grader.reference({ ...gossip, id })]
    await grader.close()
    expect(references).toEqual([0, 1].map(() => ({ measured: [], hasFuzzer: true })))
    const tasks = gossip.tasks.map((task) => task.id)
    expect(machine.orders).toEqual([{ kind: 'measure', lab: id, contract: 'contract.js', tasks }])
  }))
