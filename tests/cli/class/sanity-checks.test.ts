/** Tests the thresholds of the checks that stop `class grade` when most grades would be meaningless. */
import { expect, it } from 'vitest'
import { listSanityFailures } from '../../../cli/class/sanity-checks.ts'
import { asFlag } from '../../../cli/class/spell-option.ts'
import { labSubmissionOf, range, settingsOf, studentOf } from '../support/class-data.ts'

/** Returns the warning's message, or undefined if every check passes. */
function warningFor({ all = [], unmatched = [], ...overview }): string | undefined {
  return listSanityFailures({
    ...settingsOf(),
    spell: asFlag,
    labSubmissions: [labSubmissionOf('ann')],
    grades: { all, unmatched },
    counted: { manifests: [], studentCounts: new Map(), unclear: [] },
    ...overview,
  })[0]?.message
}

it('warns if more than half of the submissions match nobody on the roster', () => {
  const roster = ['ann', 'bob', 'cem'].map((id) => studentOf(id))
  const submissions = range(4).map((i) => `s${i}`)
  const unmatched = submissions.slice(1).map((name) => ({ name, candidates: [] }))
  expect(warningFor({ roster, submissions, unmatched })).toMatch(/^1 of 4 .*names include s1.*ann, bob and 1 more/)
  expect(warningFor({ roster, submissions, unmatched: unmatched.slice(1) })).toBeUndefined()
  expect(warningFor({ submissions, unmatched })).toBeUndefined()
})

it('warns if no submission has work, and names one that has only the starter code', () => {
  const none = [
    labSubmissionOf('ann', { trouble: 'there is no file', missing: 'absent' }),
    labSubmissionOf('bob', { trouble: 'only the starter', missing: 'untouched' }),
  ]
  expect(warningFor({ labSubmissions: none })).toBe(
    'No submission contains work for 03-gossip (bob: only the starter).',
  )
  expect(warningFor({ labSubmissions: [...none, labSubmissionOf('cem')] })).toBeUndefined()
})

it.each([
  ['aa ab ba', 'team 1'],
  ['aa ab', undefined],
  ['a- -b ab', undefined],
])('warns only if the members of most groups submitted different work (%s)', (groups, example) => {
  // Each word is a group, and each letter is a member's code. A member with a dash submitted nothing.
  const members = groups
    .split(' ')
    .flatMap((texts, team) => [...texts].map((text, i) => ({ id: `${team}-${i}`, group: `team ${team}`, text })))
  const active = members.filter(({ text }) => text !== '-')
  const warning = warningFor({
    roster: [...members.map(({ id, group }) => studentOf(id, { group })), studentOf('alone')],
    owners: [...active.map(({ id }) => [id, [id]]), ['both', ['0-0', '0-1']]],
    labSubmissions: [
      ...active.map(({ id, text }) => labSubmissionOf(id, { files: [{ path: 'gossip.ts', text }] })),
      labSubmissionOf('both'),
    ],
  })
  expect(warning).toEqual(example && expect.stringContaining(`such as "${example}"`))
})
