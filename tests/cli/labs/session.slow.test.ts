import { expect, test } from 'vitest'
import { maskTitles } from '../../support/mask-titles.ts'
import { restoreAfterEach } from '../support/fakes.ts'
import { beginWithLabs } from '../support/workspace.ts'
import { Transcript } from './transcript.ts'

restoreAfterEach()
beginWithLabs('00-hello')

const file = 'labs/00-hello/hello.ts'
const solution = `export class Hello {
  constructor(readonly host: any) {}
  onMessage(from: number, message: { type: string }) {
    if (message.type !== 'hello') return
    this.host.send(from, { type: 'welcome' })
  }
}`

test('a student solves the first lab with the real grader, and fixes what the fuzzer finds', async () => {
  const session = new Transcript()
  await session.run('lab check', { dir: 'labs/00-hello' })
  session.edit('A typo.', file, solution.replace("'welcome' })", "'welcome' )"))
  await session.run('lab check')
  session.edit('This throws on any other message.', file, solution.replace('return', "throw Error('what?')"))
  for (const line of ['lab fuzz', 'run 00-hello/fuzzer-1']) await session.run(line)
  session.edit('The fix.', file, solution)
  for (const line of ['lab check', 'lab fuzz --seed 12', 'lab reset hello', 'lab list']) await session.run(line)
  await expect(maskTitles(session.text, '00-hello')).toMatchFileSnapshot('snapshots/first-lab.txt')
})
