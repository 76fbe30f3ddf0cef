import { readFileSync } from 'node:fs'
import {
  applyMistake,
  gather,
  hiddenDraw,
  LocalSubject,
  publicDraw,
  type BytesFigure,
  type Mistake,
} from '@peerlab/engine/judging'
import { Libp2pNode } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { contract } from '../../../../labs/06c-wire/contract/index.ts'
import { toSpec } from '../../../../labs/06c-wire/contract/script.ts'
import { update } from '../../../../labs/06c-wire/contract/streams.ts'
import { Tracer } from '../../../../recording/debugger/tracer.ts'
import { importLabCode } from '../../../support/import-lab-code.ts'
import { describeContract } from '../../describe-contract.ts'

const solution = readFileSync(new URL('../../../../solutions/06c-wire/wire.ts', import.meta.url), 'utf8')

async function patched(...changes: Mistake['changes']) {
  const code = await importLabCode(applyMistake(solution, { name: 'test', changes }))
  return async () => new LocalSubject(code)
}

async function findFailure(task: string, ...changes: Mistake['changes']) {
  const { check } = contract.tasks(publicDraw).find(({ id }) => id === task)!
  return (await check(await patched(...changes))).finding
}

describeContract(
  'the built-in node, which frames its bytes differently from the solution, passes the hidden tests',
  contract,
  async () => new LocalSubject({ Libp2pNode }),
  hiddenDraw(Uint8Array.of(1), contract.lab),
)

test('a failure is shrunk to the one cut that breaks the parser, and shows the decoded header', async () => {
  const finding = await findFailure('frames', ['input.length >= HEADER_BYTES', 'input.length >= 11'])
  expect(finding?.note).toContain('with 1 cut')
  const [before, after] = (finding!.focus!.figure as BytesFigure).rows
  expect(before!.fields.at(-1)).toMatchObject({ label: 'DATA header', content: 'id 1, length 18', length: 11 })
  expect(after!.fields.slice(0, 2)).toMatchObject([{ length: 1 }, { label: 'body', length: 18 }])
})

test('a parser that shares its buffer between connections fails', async () => {
  const finding = await findFailure(
    'frames',
    ['const PING_BYTES', 'const shared = new ByteQueue()\nconst PING_BYTES'],
    ['while (input.length >= HEADER', 'shared.push(input.take())\ninput = shared\nwhile (input.length >= HEADER'],
  )
  expect(finding?.spec.parameters).toMatchObject({ size: 3 })
})

test('the fuzzer passes the solution, and catches a header field that is read as signed', async () => {
  expect((await contract.fuzzer!(await patched(), 1, { runs: 20, passed: [] })).finding).toBeUndefined()
  const signed = await patched(['input.uint(4, 4)', 'input.uint(4, 4) | 0'])
  expect((await contract.fuzzer!(signed, 1)).finding?.rule).toBe('wire/frame-header')
})

test('the questions count the frames and bodies of the ping stream', async () => {
  const questions = await contract.questions!(await patched(), 4)
  const bodies = 20 + 18 + 32
  expect(questions.map(({ answer }) => answer)).toEqual(['your node', String(bodies + 5 * 12), String(bodies)])
})

test("the debugger shows the streams in the student's session", async () => {
  const exports = await importLabCode(solution)
  const subject = new Tracer().attach(() => exports)
  const spec = toSpec({ title: 'accept', target: 'Session', steps: [update(4, 0, 'SYN')] }, { cuts: [], nodes: [1] })
  gather(spec, subject, 'Libp2pNode')
  expect(subject.inspect(1)!.fields.entries).toMatchObject([
    ['session', { entries: expect.arrayContaining([['streams', expect.objectContaining({ size: 1 })]]) }],
  ])
})
