import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { expect, test } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import { writeFiles } from '../support/class.ts'
import { peerlab, start, waitForExit } from '../support/peerlab.ts'
import { until } from '../support/until.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const hello = (body: string): string => `import type { Address, Host, Message, Protocol } from '@peerlab/engine/lab'
export class Hello implements Protocol<Message> {
  #host: Host
  constructor(host: Host) { this.#host = host }
  onMessage(from: Address, message: Message) { ${body} }
}`
const solution = readFileSync(join(projectRoot, 'solutions', '00-hello', 'hello.ts'), 'utf8')

test('"class grade" stops immediately on Ctrl+C, then resumes and writes the gradebook for the roster', async () => {
  const dir = createTempDir()
  const at = (name: string): string => join(dir, name)
  writeFiles(dir, { 'secret/key': '0123456789abcdef'.repeat(4) })
  const endless = hello('for (;;) {}')
  writeFiles(at('hand-ins'), {
    'ann/hello.ts': solution,
    'bob/00-hello/hello.ts': hello(''),
    'zed/hello.ts': endless,
  })
  writeFileSync(at('roster.csv'), 'id,name\nann,Ann\nbob,=Bob\nyun,Yun\nzed,Zed\n')
  const args = ['class', 'grade', at('hand-ins'), '--out', at('marks'), '--labs', 'hello']
  args.push('--roster', at('roster.csv'))
  const child = start([...args, '--key', at('secret/key'), '--jobs', '1'])
  const end = waitForExit(child)
  await until(() => existsSync(at('marks/class.sqlite')))
  child.kill('SIGINT')
  const stopped = await end
  expect(stopped).toMatchObject({ code: 130, stdout: '' })
  expect(stopped.stderr).not.toMatch(/warning/i)
  writeFiles(at('hand-ins'), { 'zed/hello.ts': 'export const nothing = 1' })
  const { code, stderr, stdout } = await peerlab([...args, '--key', at('secret/key')])
  // The count depends on how much was graded before the signal arrived.
  expect({ code, stdout: stdout.replace(/^Graded \d lab submissions?/, 'Graded 3 lab submissions') }).toEqual({
    code: 0,
    stdout:
      `Graded 3 lab submissions. To see the results, open ${at('marks/index.html')}\n` +
      `To print the oral exams, open ${at('marks/oral-exams.html')}. The answers are in oral-answers.html.\n` +
      "00-hello: This code didn't get to earn its points: Zed (zed): 00-hello: the code didn't load or run: " +
      'the file must export a class named Hello, but it exports nothing\n' +
      '\n  Student     00-hello  Total\n' +
      '  Ann (ann)   ungraded  ungraded\n' +
      '  =Bob (bob)  ungraded  ungraded\n' +
      '  Yun (yun)   no work   no work\n' +
      '  Zed (zed)   ungraded  ungraded\n\n' +
      `The gradebook is ${at('marks/gradebook.csv')}, and the reports are in ${at('marks/reports')}\n`,
  })
  expect(stderr).not.toMatch(/warning/i)
  const rows: readonly { [column: string]: string }[] = parse(readFileSync(at('marks/gradebook.csv')), {
    columns: true,
  })
  expect(rows.map(({ id, name, remarks, seeds }) => [id, name, remarks, seeds])).toEqual([
    ['ann', 'Ann', '', 'public and hidden'],
    ['bob', "'=Bob", expect.stringContaining('00-hello: no tasks passed ('), 'public and hidden'],
    ['yun', 'Yun', 'nothing submitted', ''],
    ['zed', 'Zed', expect.stringContaining('must export a class named Hello'), 'public and hidden'],
  ])
  const statusOf = (id: string): unknown =>
    JSON.parse(readFileSync(at(`marks/reports/${id}.json`), 'utf8')).labs[0].tasks[0].status
  expect(['ann', 'bob', 'zed'].map(statusOf)).toEqual(['passed', 'failed', 'missing'])
})
