import { expect, test } from 'vitest'
import { ClassRuns } from '../support/class-runs.ts'

const question = '"6c" now means 06c-wire, but it used to mean 16c-node-restarts'
const classFile = (labs: string): string => `roster: roster.csv\nassignments: { week-1: { labs: [${labs}] } }`

test('asks about --labs 6c in a class that has 16c', async () => {
  const runs = new ClassRuns()
  await runs.grade('week-1', { 'ada/gossip.ts': 'once' }, { labs: '3,16c' })
  await expect(runs.grade('week-1', {}, { labs: '3,6c' })).rejects.toThrow(question)
})

test.each(['16c', '16c, wire'])('asks about 6c in an assignment that had %s', async (labs) => {
  const runs = new ClassRuns('id\nada')
  await runs.gradeFile(classFile(labs))
  await expect(runs.gradeFile(classFile(labs.replace('16c', '6c')))).rejects.toThrow(question)
})

test.each(['6c', '6c, 16c'])('regrades a new class that has %s', async (labs) => {
  const runs = new ClassRuns('id\nada')
  await runs.gradeFile(classFile(labs))
  expect((await runs.gradeFile()).exitCode).toBe(0)
})
