/** A submission must be matched to a student only when the match is certain. */
import { describe, expect, it } from 'vitest'
import { matchStudents } from '../../../../cli/class/submissions/match-students.ts'
import { parsePlatformName } from '../../../../cli/class/submissions/platform-names.ts'
import { parseRoster } from '../../../../cli/class/roster/roster.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { isRelease } from '../../../support/sample.ts'

/** Returns the IDs of the students that each platform-style name matches. */
function ownersIn(roster: string, names: readonly string[]): (readonly string[])[] {
  const claims = names.map((name) => ({ name, owners: [parsePlatformName(name)!.owner] }))
  const { owners } = matchStudents(claims, parseRoster(roster, 'r.csv').students)
  return names.map((name) => owners.get(name) ?? [])
}

describe('matchStudents', () => {
  it('when the roster assigns different files in one submission to different students, each student gets their own file', () => {
    const roster = 'id,submission\n1,week 1/ann/gossip.ts\n2,./Week 1/Bob.zip\n3,week 2\n'
    const claims = ['week 1', 'week 2'].map((name) => ({ name, owners: [] }))
    const { owners, files } = matchStudents(claims, parseRoster(roster, 'r.csv').students)
    expect([...owners.values()]).toEqual([['1', '2'], ['3']])
    expect([...files.values()]).toEqual([['ann/gossip.ts', 'bob'], []])
  })

  it("doesn't confuse one student's login with another's name", () => {
    expect(ownersIn('id,name\nliwei,Ann Ash\nx,Wei Li\n', ['liwei_1001_7_gossip.ts'])).toEqual([['x']])
  })
})

interface Person {
  readonly first: string
  readonly last: string
  readonly login: string
  readonly number: string
}

/** The ways that platforms and students name submissions. */
const namingSchemes: readonly ((person: Person) => string)[] = [
  ({ first, last }) => `${first} ${last}`,
  ({ first, last }) => `${last.toUpperCase()}, ${first}`,
  ({ first, last, login }) => `${last}, ${first}(${login})`,
  ({ first, last, number }) => `Red-${first} ${last}_${number}_assignsubmission_file_`,
  ({ first, last, number }) => `${first} ${last}_${number}_assignsubmission_file`,
  ({ first, last, login }) => `${ascii(`${last}_${first}`)}_${login}_312`,
  ({ first, last }) => `${last}${first}_1001_456_gossip.ts`.toLowerCase().replace(/[ '-]/g, ''),
  ({ first, last }) => `Lab 3 - ${first.replace(/[^\0-\x7f]/g, '_')} ${last.replace(/[^\0-\x7f]/g, '_')}`,
  ({ first, last, number }) => `${last}, ${first} - ${number}`,
  ({ login }) => `p2p-gossip-${login}`,
  ({ login }) => `${login}@uni.example_1_gossip_1_2345`,
  ({ number }) => `${number}`,
]

/** Transliterates a name as ILIAS does. */
function ascii(name: string): string {
  const letters: { readonly [letter: string]: string } = { ä: 'ae', ö: 'oe', ü: 'ue', Ö: 'Oe' }
  return name
    .replace(/[äöüÖ]/g, (letter) => letters[letter]!)
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
}

const firstNames = ['Ann', 'Anna', 'Zoë', 'José María', 'Li', 'Wei', 'Renée', 'Jörg', 'Mary-Ann', 'Ash']
const lastNames = ['Ash', 'Müller', 'García López', "O'Brien", 'Li', 'Öztürk', 'van der Berg', 'Marie Ash', 'Anna']

const people = fc
  .uniqueArray(fc.record({ first: fc.constantFrom(...firstNames), last: fc.constantFrom(...lastNames) }), {
    minLength: 1,
    maxLength: 12,
    selector: ({ first, last }) => `${first} ${last}`,
  })
  .map((names) => names.map((name, i): Person => ({ ...name, login: `x${String(i)}yz`, number: String(70_310 + i) })))

describe('matching varied names', () => {
  const rosterOf = (all: readonly Person[]): string =>
    `First name,Last name,Username,Student ID\n${all.map(({ first, last, login, number }) => `${first},${last},${login},${number}\n`).join('')}`
  const claimOf = (name: string) => ({ name, owners: [parsePlatformName(name)?.owner ?? { identifiers: [[name]] }] })

  it('never assigns a submission to the wrong student, in any naming scheme', async () => {
    await fc.assert(
      fc.property(people, fc.constantFrom(...namingSchemes), (all, scheme) => {
        const { students } = parseRoster(rosterOf(all), 'r.csv')
        const { owners, unsure } = matchStudents(
          all.map((person) => claimOf(scheme(person))),
          students,
        )
        for (const person of all) {
          const found = owners.get(scheme(person))
          // If the name is ambiguous, the right student must be among the candidates.
          expect(found ?? unsure.get(scheme(person))).toContain(person.login)
          if (found !== undefined) expect(found).toEqual([person.login])
        }
      }),
      cases(isRelease ? 500 : 50),
    )
  })

  it('matches every student with a unique name, even one that is part of a longer name', () => {
    const all = [
      'Zoë Müller',
      'José María García López',
      "Renée O'Brien-Lefèvre",
      'Dan D. Dogwood',
      'Ann Ash',
      'Mary-Ann Ash',
    ].map((name, i): Person => {
      const [first = '', ...last] = name.split(' ')
      return { first, last: last.join(' '), login: `x${i}yz`, number: String(70_310 + i) }
    })
    const { students } = parseRoster(rosterOf(all), 'r.csv')
    for (const scheme of namingSchemes) {
      const names = all.map(scheme)
      const { owners } = matchStudents(names.map(claimOf), students)
      expect(names.map((name) => owners.get(name))).toEqual(all.map(({ login }) => [login]))
    }
  })

  it.each([
    ['Maria García', 'Maria José García López'],
    ['Maria García 5176650', 'Maria José García López'],
    ['Dan Dogwood', 'Dan D. Dogwood'],
    ['Ann Ash (ready)', 'Ann Ash'],
  ])('matches "%s" to %s', (folder, name) => {
    expect(ownersIn(`id,name\n7,${name}\n8,Eve Elm\n`, [`${folder}_51_assignsubmission_file_`])).toEqual([['7']])
  })

  it('matches on a unique value in any roster column', () => {
    const roster =
      'id,name,Which login do you have?,Phone\n1,Ann Ash,wolf-77,0151 2345\n2,Bob Birch,bear-12,0151 2346\n'
    const { students, aliases } = parseRoster(roster, 'r.csv')
    const claims = ['gossip-wolf-77', 'bear-12_gossip'].map(claimOf)
    expect([...matchStudents(claims, students, aliases).owners.values()]).toEqual([['1'], ['2']])
  })

  it('lists the candidates for an ambiguous name, and lets the roster resolve it', () => {
    const twice = 'email,name,submission\na@x.example,Anna Li,\nb@x.example,Anna Li,\n'
    const names = ['Anna Li_51_assignsubmission_file_', 'Anna Li_52_assignsubmission_file_']
    const claims = names.map((name) => ({ ...claimOf(name), paths: [name] }))
    const { owners, unsure } = matchStudents(claims, parseRoster(twice, 'r.csv').students)
    expect(owners.size).toBe(0)
    expect([...unsure.values()]).toEqual([
      ['a@x.example', 'b@x.example'],
      ['a@x.example', 'b@x.example'],
    ])
    // Assigning one submission leaves only one candidate student for the other submission.
    const withAssignment = twice.replace('Li,\n', `Li,${names[1]}/\n`)
    expect([...matchStudents(claims, parseRoster(withAssignment, 'r.csv').students).owners]).toEqual([
      [names[0], ['b@x.example']],
      [names[1], ['a@x.example']],
    ])
  })
})

describe("a platform's user IDs", () => {
  const canvas = `Student,ID,SIS Login ID,Section
"Li, Wei",1001,liwei,1
"Wei, Li",1002,weili,1
"García López, María José",1003,mj,1
`

  it('user IDs distinguish students whose names have the same words in a different order', () => {
    const names = ['liwei_1001_7_gossip.ts', 'weili_1002_8_gossip.ts', 'garcíalópezmaríajosé_1003_9_gossip.ts']
    expect(ownersIn(canvas, names)).toEqual([['1001'], ['1002'], ['1003']])
    const onMacs = names.map((name) => name.normalize('NFD'))
    expect(ownersIn(canvas, onMacs)).toEqual([['1001'], ['1002'], ['1003']])
  })

  it('a submission matches no student if its name and user ID disagree', () => {
    expect(ownersIn(canvas, ['teamred_1001_7_gossip.ts', 'liwei_1009_8_gossip.ts'])).toEqual([[], []])
  })

  const moodle = (participant: string): string => `Identifier,Full name,Group,Grade,Last modified (grade)
${participant}51,Ann Ash,red,,-
${participant}52,Bob Birch,blue,,-
`

  it("user IDs are not confused with Moodle's group IDs", () => {
    const folder = 'blue_51_assignsubmission_file_'
    expect(ownersIn(moodle('Participant '), [folder])).toEqual([['Participant 52']])
  })

  it("user IDs match anonymized Moodle submissions to students, regardless of Moodle's interface language", () => {
    expect(ownersIn(moodle('Participant '), ['Participant_51_assignsubmission_file_'])).toEqual([['Participant 51']])
    expect(ownersIn(moodle('Teilnehmer/in'), ['Teilnehmerin_52_assignsubmission_file_'])).toEqual([['Teilnehmer/in52']])
  })

  it("a platform's user IDs are not compared with the IDs in a custom roster", () => {
    const customRoster = 'id,name\n51,Bob Birch\n52,Ann Ash\n'
    expect(
      ownersIn(customRoster, ['Ann Ash_51_assignsubmission_file_', 'Cem Cedar_52_assignsubmission_file_']),
    ).toEqual([['52'], []])
  })
})
