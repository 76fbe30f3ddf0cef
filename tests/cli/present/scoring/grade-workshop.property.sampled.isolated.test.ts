import { globSync, readFileSync } from 'node:fs'
import { expect, test, vi } from 'vitest'
import { cases, fc } from '../../../support/fast-check.ts'
import { isRelease } from '../../../support/sample.ts'
import { fakeWorkshop, gossip, multiaddr, nat, pointsFor } from './fake-workshop.ts'

const { checks } = await vi.hoisted(() => import('./mock-checks.ts'))

const planned = [gossip, multiaddr]
const labs = [...planned, nat]

/** Two pairs are namesakes. Only someone with an ID can be recognized on a second computer. */
const people = [
  { name: 'Ann Ash', id: 's1', computers: ['lobby', 'laptop 1'] },
  { name: 'Ann Ash', id: 's2', computers: ['lobby', 'laptop 2'] },
  { name: 'Zoë Birch', id: 'zoe@example.org', computers: ['laptop 3', 'desktop'] },
  { name: 'Cy Cedar', id: '', computers: ['lobby'] },
  { name: 'Cy Cedar', id: '', computers: ['laptop 5'] },
  { name: '李 明', id: '007', computers: ['laptop 6', 'lobby'] },
]

const typos = {
  none: ({ name, id }) => ({ name, id }),
  name: ({ name, id }) => ({ name: `${name.replace(' ', '')}x`, id }),
  'missing ID': ({ name }) => ({ name: `${name} B.`, id: '' }),
  "namesake's ID": ({ name, id }) => ({ name, id: { s1: 's2', s2: 's1' }[id] ?? `${id}9` }),
  "another's ID": ({ name }) => ({ name: `${name} C.`, id: 'zoe@example.org' }),
}

const submission = fc.record({
  person: fc.constantFrom(...people),
  computer: fc.nat(1),
  lab: fc.constantFrom(...labs),
  passes: fc.nat(4),
  typo: fc.constantFrom('none', 'none', ...Object.keys(typos)),
  isReportedWithTypo: fc.boolean(),
})
const restart = fc.record({ port: fc.constantFrom(3030, 3031), showsPlan: fc.boolean(), fixesCheck: fc.boolean() })
const step = fc.oneof({ arbitrary: submission, weight: 6 }, restart, fc.constant('report'))

test("each person has one row with their best score, and the table and reports agree with everyone's receipts", async () => {
  const property = fc.asyncProperty(
    submission,
    fc.array(step, { minLength: 8, maxLength: 16 }),
    async (first, steps) => {
      const workshop = fakeWorkshop()
      const sent = []
      workshop.start({ labs: planned })
      for (const each of [first, ...steps]) {
        if (each === 'report') await workshop.report()
        else if ('port' in each) {
          checks.areFixed ||= each.fixesCheck
          workshop.start({ port: each.port, labs: each.showsPlan ? planned : [] })
        } else sent.push(await submitAndCorrect(workshop, each, sent))
      }

      const onReceipts = []
      for (const { person, computer, lab, passes } of sent) {
        // Submitting again is how someone gets their receipts back on a shared computer.
        await workshop.submit(computer, typos.none(person), lab, passes)
        const receipts = await workshop.receipts(computer, lab)
        onReceipts.push({ person, lab, points: Math.max(...receipts.map(({ score }) => score.points)) })
      }
      const timesGraded = workshop.timesGraded()
      const { code, stderr } = await workshop.report()
      expect([code, workshop.timesGraded()], stderr).toEqual([0, timesGraded])

      const expected = toRows(sent.map((each) => ({ ...each, points: pointsFor(each.lab, each.passes) })))
      expect(toRows(onReceipts)).toEqual(expected)
      const table: string[] = workshop.rows('scores.csv').map(({ id, name, Total, ...cells }) => {
        const points = labs.map((lab) => Number(cells[lab] ?? cells[`${lab} (extra)`]) || 0)
        return describeRow({ name, id: /-\d+$/.test(id) ? '' : id }, points, Number(Total) || 0)
      })
      expect(table.sort()).toEqual(expected)
      expect(readReports(workshop).sort()).toEqual(expected)
    },
  )
  await fc.assert(property, cases(isRelease ? 60 : 5))
}, 900_000)

/** Someone with a typo corrects it before the next person sits down, but a report may run in between. */
async function submitAndCorrect(workshop, { person, lab, passes, typo, isReportedWithTypo, ...step }, sent) {
  const computer = person.computers[step.computer % person.computers.length]
  const users = sent.filter((each) => each.computer === computer).map((each) => each.person)
  // A computer remembers its users, so only a newcomer types their name. A namesake's ID is that namesake there.
  const canMistype = !users.includes(person) && !(typo === "namesake's ID" && computer === 'lobby')
  const typed = typos[canMistype ? typo : 'none'](person)
  const { needsChange = false } = await workshop.submit(computer, typed, lab, passes)
  expect(needsChange).toBe(users.length > 0 && !users.includes(person))
  if (needsChange) await workshop.submit(computer, { ...typed, change: 'someone-else' }, lab, passes)
  if (isReportedWithTypo && canMistype && typo !== 'none') await workshop.report()
  await workshop.submit(computer, { ...typos.none(person), change: 'correction' }, lab, passes)
  return { person, computer, lab, passes }
}

function toRows(results) {
  const rows = Array.from(
    Map.groupBy(results, ({ person }) => person),
    ([person, own]) => {
      const best = labs.map((lab) => Math.max(0, ...own.filter((each) => each.lab === lab).map(({ points }) => points)))
      return describeRow(person, best, best[0] + best[1])
    },
  )
  return rows.sort()
}

function readReports({ path }) {
  return globSync(path('reports/*.json')).map((file) => {
    const { student, parts, score, max } = JSON.parse(readFileSync(file, 'utf8'))
    expect(max).toBe(200)
    const points = labs.map((lab) => parts.find((part) => part.lab === lab)?.score ?? 0)
    return describeRow({ ...student, id: /-\d+$/.test(student.id) ? '' : student.id }, points, score)
  })
}

const describeRow = ({ name, id }, points, total) => `${name} (${id}): ${points.join()} = ${total}`
