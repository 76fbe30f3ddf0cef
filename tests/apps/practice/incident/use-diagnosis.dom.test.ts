import { expect, test } from 'vitest'
import { nextTick, ref } from 'vue'
import { useDiagnosis } from '../../../../apps/practice/incident/use-diagnosis.ts'
import { useIncidentSeed } from '../../../../apps/practice/incident/use-incident-seed.ts'

const fileWith = (fields: string, rest = ''): string => `export function diagnosis() { return { ${fields} } }\n${rest}`
const lab = { scenario: 'on-call', files: ['a.ts'], starter: { 'a.ts': fileWith("seed: 0, mitigation: ''") } }

function open(text: string) {
  const work = ref({ files: { 'a.ts': text }, passed: ['triage'] })
  const change = (part: object) => Object.assign(work.value, part)
  const seed = ref(2000)
  return { work, seed, ...useDiagnosis(lab, { work, change, replace: (files) => change({ files }) }, seed) }
}

test("an answer changes its field and the seed, and none of the student's other text", () => {
  const rest = "const other = { node: 'x' }"
  const { answer, work } = open(fileWith(`seed: 0, /* node: 1 */ "node": "", delayMs: 2 * 3`, rest))
  answer({ node: 'edge-b' })
  expect(work.value.files['a.ts']).toBe(fileWith("seed: 2000, /* node: 1 */ node: 'edge-b', delayMs: 2 * 3", rest))
})

test('an answer adds its field to a file from before the question existed', () => {
  const { answer, answers } = open(fileWith('seed: 2_000'))
  answer({ lastTx: 7 })
  expect(answers.value).toEqual({ seed: 2000, lastTx: 7 })
})

test("a new page doesn't replay the old seed's commands, and starting over clears them and the points", () => {
  const { seed, otherSeed, commands, startOver, work } = open(
    fileWith("seed: 2000, mitigation: 'ban peer-01 at 50'", '// mine'),
  )
  expect([otherSeed.value, commands.value]).toEqual([undefined, ['ban peer-01 at 50']])
  seed.value = 3000
  expect([otherSeed.value, commands.value]).toEqual([2000, []])
  startOver()
  expect(work.value).toEqual({ files: { 'a.ts': fileWith("seed: 3000, mitigation: ''", '// mine') }, passed: [] })
})

test("the dashboard takes the seed of loaded answers, without changing the other labs' seed", async () => {
  localStorage.setItem('peerlab.incident-seed', '5000')
  const { work } = open(fileWith('seed: 2000'))
  const seed = useIncidentSeed(lab, work)
  expect(seed.value).toBe(2000)
  work.value.files = { 'a.ts': fileWith('seed: 3000') }
  await nextTick()
  expect(seed.value).toBe(3000)
  expect(localStorage.getItem('peerlab.incident-seed')).toBe('5000')
})
