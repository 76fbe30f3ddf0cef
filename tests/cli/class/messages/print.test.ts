import { expect, it } from 'vitest'
import { describeMessages } from '../../../../cli/class/messages/describe.ts'
import { ask, note, type Message } from '../../../../cli/class/messages/message.ts'
import { printQuestions } from '../../../../cli/class/messages/print.ts'
import { range, studentOf } from '../../support/class-data.ts'
import { captureOutput } from '../../support/class.ts'

const topic = { kind: 'file', text: 'Which file?', fix: 'Name it.', keep: 'To count none' }
const question = (id: string, more = {}): Message =>
  ask(topic, { subject: 'week', student: studentOf(id), grades: ['03-gossip'], facts: '', ...more })

function printed(messages: Message[], { folder = 'marks', isDryRun = false } = {}): string[] {
  const { context, said } = captureOutput()
  printQuestions(context.out, describeMessages(messages, folder), { hasPlatform: true, isDryRun })
  return said()
    .replace(/(?<=answer )\w+/g, 'ID')
    .split('\n')
    .slice(3, -1)
}

it('prints a doubt that students share as one question with one answer, and leaves out the notes', () => {
  expect(printed([question('ann'), note('All is well.'), question('bob')])).toEqual([
    '1. week: Which file?',
    '     ann, bob',
    '   Name it.',
    '   To count none:',
    '     npx peerlab class answer ID keep --out marks',
    '   To set a grade yourself:',
    '     npx peerlab class set STUDENT 03-gossip POINTS --why "reviewed" --out marks',
  ])
})

it('prints no commands in a dry run, which stores no question to answer', () => {
  expect(printed([question('ann')], { isDryRun: true })).toEqual(['1. week: Which file?', '     ann', '   Name it.'])
})

it('lists at most 30 students for a question, and says how many more there are', () => {
  const listed = (count: number) =>
    printed(range(count).map((i) => question(`s${i}`, { details: ['a.ts'] }))).slice(1, -5)
  expect(listed(32)).toEqual([...listed(30), '     and 2 more (see index.html)'])
})

it("quotes the instructor's directory and assignment in the commands, and leaves out an ID that a shell would change", () => {
  const message = question('bob!', {
    grades: ['talk $1'],
    details: ['a.ts'],
    withdraw: { lab: '03-gossip', id: 'c0de' },
  })
  expect(printed([message], { folder: '$5  fun!' }).join('\n').match(/npx.*/g)).toEqual([
    "npx peerlab class withdraw <student-id> 03-gossip --upload c0de --out '$5  fun!'",
    "npx peerlab class answer ID keep --out '$5  fun!'",
    `npx peerlab class set <student-id> 'talk $1' POINTS --why "reviewed" --out '$5  fun!'`,
  ])
})
