import { it } from 'vitest'
import { expectTranscript, oneLine } from '../../../support/transcript.ts'
import { Instructor } from '../../support/instructor.ts'

const defaults = {
  roster: 'roster.csv',
  assignments: `
  a: { labs: 03-gossip, due: 2027-02-08, weight: 1 }
  b: { labs: 04-partitions, due: 2027-02-15, weight: 0 }
  talk: { grades: talk.csv, outOf: 5, weight: 1 }
  quiz: { grades: quiz.csv, outOf: 5, weight: 1 }`,
}

it('names the line and the fix for each mistake in a class file', async () => {
  const instructor = new Instructor()
  instructor.write({
    'roster.csv': 'id,name\nann,Ann Ash\nbob,Bob Birch\ncem,Bob Birch',
    'times.csv': 'id,handed_in\nann,2027-02-08 10:00',
    'in/ann/gossip.ts': 'export class Gossip {}',
    'late/ann/gossip.ts': 'export class Gossip {}',
    'over.csv': 'id,grade\nann,5\nbob,6',
    'stranger.csv': 'id,grade\nann,5\neve,3',
    'two.csv': 'id,first,second\nann,1,2',
    'bare.csv': 'ann,1',
  })
  await expectTranscript(import.meta.dirname, 'errors.txt', async (input) => {
    const missing = Object.entries(defaults).filter(([key]) => !new RegExp(`^(?:# )?${key}:`, 'm').test(input))
    instructor.write({ 'class.yaml': [input, ...missing.map(([key, value]) => `${key}: ${value}`)].join('\n') })
    await instructor.run('grade class.yaml --dry-run')
    const output = instructor
      .takeTranscript()
      .replaceAll(/^\$ .*\n|^! |\[exit code 2\]/gm, '')
      .replace(/(?<=These labs have revisions: ).*/, '…')
    return `  ${oneLine(output)}`
  })
})
