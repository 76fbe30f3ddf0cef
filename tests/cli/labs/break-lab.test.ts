/** Tests `lab fuzz`, `lab questions`, and `run <lab>/<task>` with a fake grader. */
import { fromLink, toLink } from '@peerlab/engine'
import { inject, type Question } from '@peerlab/engine/judging'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import readline from 'node:readline/promises'
import { describe, expect, test, vi } from 'vitest'
import type * as Questions from '../../../cli/labs/ask-questions.ts'
import type * as Break from '../../../cli/labs/break-lab.ts'
import { fuzzerSeed } from '../../../cli/grading/lab/with-fuzzer.ts'
import type * as TaskRun from '../../../cli/simulate/run/task-run.ts'
import { fakeGrader, type FakeResult } from '../support/fake-grader.ts'
import { cliErrorOf, replace, restoreAfterEach } from '../support/fakes.ts'
import { terminal } from '../support/terminal.ts'
import { beginWithLabs, inWorkspace, progress, runCli, workspace } from '../support/workspace.ts'

const { breakLab } = await inWorkspace<typeof Break>('labs/break-lab.ts')
const { askQuestions } = await inWorkspace<typeof Questions>('labs/ask-questions.ts')
const { resolveTaskLink } = await inWorkspace<typeof TaskRun>('simulate/run/task-run.ts')

restoreAfterEach()
beginWithLabs('00-hello', '03-gossip', '15-design')

describe('lab fuzz', () => {
  const linkWith = (length: number): string => {
    const { actions: crash = [] } = fromLink('peerlab:hello?seed=1&do=crash@1~{}')
    const actions = Array.from({ length }, (_, i) => inject(10 + i, 3, 1, { type: 'a' }))
    return toLink({ scenario: 'hello', seed: 1, actions: [...crash, ...actions] })
  }

  test('"lab fuzz" saves the failing run with the fewest messages, and shows that run again until a shorter one is found', async () => {
    const fuzzWith = async (messages: number, explanation: object = { property: `with ${messages}` }) => {
      fakeGrader(() => ({
        verdicts: [
          {
            task: 'fuzzer-1',
            status: 'failed',
            message: 'it broke',
            details: { explanation },
            replay: linkWith(messages),
          },
        ],
      }))
      const { code, out } = await runCli('lab fuzz hello')
      expect(code).toBe(1)
      expect(out).toEqual(expect.stringMatching(/\nit broke\n[^]*same seed: npx peerlab lab fuzz 00-hello --seed 1\n/))
      return [
        progress.of('00-hello').find?.messages,
        /smallest counterexample so far has (.*)\n.*"(.*)"/.exec(out)?.slice(1),
      ]
    }
    expect(await fuzzWith(0)).toEqual([undefined, undefined])
    expect(await fuzzWith(3)).toEqual([3, undefined])
    expect(await fuzzWith(2)).toEqual([2, undefined])
    for (const messages of [0, 2, 3]) expect(await fuzzWith(messages)).toEqual([2, ['2 faults: with 2', linkWith(2)]])
    await fuzzWith(1, {})
    expect(progress.of('00-hello')).toMatchObject({ passed: [], find: { property: '' } })
  })

  test('"lab fuzz" rejects an invalid seed, and says that there\'s nothing to fuzz if the lab\'s code receives no messages', async () => {
    const { grade } = fakeGrader()
    for (const seed of ['-1', '1.5', '', '1'.repeat(16)])
      expect(await cliErrorOf(() => breakLab(terminal(), 'hello', seed))).toMatch(/^2 Invalid value ".*" for --seed/)
    expect((await runCli('lab fuzz design')).out).toEqual(expect.stringMatching(/^.*nothing to fuzz\.\n$/))
    expect(grade.mock.calls).toEqual([])
  })
})

describe('lab questions', () => {
  const questions = ['One?', 'Two?'].map((text): Question => ({
    id: text,
    text,
    answer: '3',
    because: '',
    replay: 'LINK',
  }))

  test('lists the questions if input is piped, and prompts for answers in a terminal', async () => {
    const grader = fakeGrader(() => ({ questions }))
    replace(process, { stdin: {} })
    expect(await runCli('lab questions gossip')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/open "LINK"\n.+\n\n1\. One\?\n2\. Two\?\n$/),
    })
    expect(grader.grade.mock.lastCall![1]).toEqual({
      folder: join(workspace, 'labs', '03-gossip'),
      tasks: [],
      questions: true,
    })
    const close = vi.fn()
    replace(process, { stdin: { isTTY: true } })
    replace(readline, {
      createInterface: ({ input }: { input: unknown }) =>
        input === process.stdin && { question: async () => '3', close },
    })
    const context = terminal()
    await askQuestions(context, 'gossip')
    expect(context.captured.out).toEqual(expect.stringMatching(/2 of 2 correct\.\n$/))
    expect(close.mock.calls).toHaveLength(1)
    expect(grader.close.mock.calls).toHaveLength(2)
  })

  test('"lab questions" exits with code 0 if the lab has no questions, and with code 1 if the student\'s code can\'t finish a run', async () => {
    fakeGrader()
    expect(await runCli('lab questions hello')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^00-hello has no questions.*\n$/),
    })
    expect(await runCli('lab questions gossip')).toMatchObject({
      code: 1,
      out: expect.stringMatching(/^There are no questions.*\n.*lab watch 03-gossip\n$/),
    })
  })
})

describe('run <lab>/<task>', () => {
  const failing = (task: string, more: object): FakeResult => ({ verdicts: [{ task, status: 'failed', ...more }] })

  test('resolves a task or fuzzer ID to the link of the failing run', async () => {
    const grader = fakeGrader(({ tasks }) => failing(tasks![0]!, { replay: `link of ${tasks![0]}` }))
    for (const task of ['ttl', 'fuzzer-17']) expect(await resolveTaskLink(`gossip/${task}`)).toBe(`link of ${task}`)
    for (const what of [undefined, 'gossip', './a/b', 'a/b.ts']) expect(await resolveTaskLink(what)).toBe(what)
    expect(grader.close).toHaveBeenCalledTimes(2)
    expect(['fuzzer-17', 'my-fuzzer-1', 'fuzzer-1a'].map(fuzzerSeed)).toEqual([17, undefined, undefined])
  })

  test.each<[task: string, found: FakeResult, error: RegExp]>([
    ['anser', {}, /^2 Lab 00-hello has no task "anser"\.\nAvailable tasks: answer$/],
    ['answer', {}, /^2 There's no failure to replay, because your code now passes "answer"/],
    [
      'answer',
      { problem: 'no file\nmore' },
      /^3 .* your code fails "answer" before a simulation starts: no file\nFor details, run: .*check 00-hello$/,
    ],
  ])(
    'replaying the task %s reports an error when its grading result is %j and so has no failing run',
    async (task, found, error) => {
      fakeGrader(() => found)
      expect(await cliErrorOf(() => resolveTaskLink(`hello/${task}`))).toMatch(error)
    },
  )

  test('"run <lab>/<task>" runs the student\'s code, and the printed replay command uses the task ID', async () => {
    fakeGrader(() => failing('answer', { replay: 'peerlab:hello?seed=1&lab=00-hello' }))
    const { out } = await runCli('run 00-hello/answer', { plain: true })
    expect(out).toMatch(
      /^Hello, seed 1, with your code from lab 00-hello\n\nnodes that answered: 6 nodes\n[^]*\nTo replay: npx peerlab run 00-hello\/answer\n$/,
    )
    writeFileSync(join(workspace, 'labs', '00-hello', 'hello.ts'), 'const = 3')
    expect((await runCli('run 00-hello/answer')).err).toMatch(
      /^Error: Couldn't load your code for lab 00-hello: hello\.ts:1:7: .*\nCheck the files in labs\/00-hello\.\n$/,
    )
  })
})
