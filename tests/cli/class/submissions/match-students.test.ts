/** Whose a submission is: somebody's for sure, or nobody's. */
import { describe, expect, it } from 'vitest'
import { matchStudents } from '../../../../cli/class/submissions/match-students.ts'
import { platformName } from '../../../../cli/class/submissions/platform-names.ts'
import { parseRoster } from '../../../../cli/class/roster/roster.ts'
import { cases, fc } from '../../../support/fast-check.ts'

/** The ids of those to whom a platform's download gives a file or a folder. */
function ownersIn(roster: string, names: readonly string[]): (readonly string[])[] {
  const claims = names.map((name) => ({ name, owners: [platformName(name)!.owner] }))
  const { owners } = matchStudents(claims, parseRoster(roster, 'r.csv').students)
  return names.map((name) => owners.get(name) ?? [])
}

describe('a submission', () => {
  it('belongs to whom the roster gives it, whatever its name says', () => {
    const roster = 'id,name,submission\nann,Ann Ash,birchbob_1002\nbob,Bob Birch,\n'
    const claim = { name: 'birchbob_1002', owners: [platformName('birchbob_1002_7_gossip.ts')!.owner] }
    const { owners } = matchStudents([claim], parseRoster(roster, 'r.csv').students)
    expect([...owners]).toEqual([['birchbob_1002', ['ann']]])
  })

  it('has files of its own for each student to whom the roster gives a part of it', () => {
    const roster = 'id,submission\n1,week 1/ann/gossip.ts\n2,./Week 1/Bob.zip\n3,week 2\n'
    const claims = ['week 1', 'week 2'].map((name) => ({ name, owners: [] }))
    const { owners, files } = matchStudents(claims, parseRoster(roster, 'r.csv').students)
    expect([...owners.values()]).toEqual([['1', '2'], ['3']])
    expect([...files.values()]).toEqual([['ann/gossip.ts', 'bob'], []])
  })

  it("never belongs to somebody whose login is another one's name", () => {
    expect(ownersIn('id,name\nliwei,Ann Ash\nx,Wei Li\n', ['liwei_1001_7_gossip.ts'])).toEqual([['x']])
  })
})

interface Person {
  readonly first: string
  readonly last: string
  readonly login: string
  readonly number: string
}

/** How platforms and people name what somebody has handed in. */
const forms: readonly ((person: Person) => string)[] = [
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

/** As ILIAS writes names. */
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

describe('a class with any names', () => {
  const rosterOf = (all: readonly Person[]): string =>
    `First name,Last name,Username,Student ID\n${all.map(({ first, last, login, number }) => `${first},${last},${login},${number}\n`).join('')}`
  const claimOf = (name: string) => ({ name, owners: [platformName(name)?.owner ?? { facts: [[name]] }] })

  it('never gives a submission to somebody else, however its name is written', () => {
    fc.assert(
      fc.property(people, fc.constantFrom(...forms), (all, form) => {
        const { students } = parseRoster(rosterOf(all), 'r.csv')
        const { owners, unsure } = matchStudents(
          all.map((person) => claimOf(form(person))),
          students,
        )
        for (const person of all) {
          const found = owners.get(form(person))
          // Where names are not enough, the instructor is asked, and the right one is among those who are named.
          expect(found ?? unsure.get(form(person))).toContain(person.login)
          if (found !== undefined) expect(found).toEqual([person.login])
        }
      }),
      cases(500),
    )
  })

  it('finds everybody whose name no one else has, even as a part of a longer one', () => {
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
    for (const form of forms) {
      const names = all.map(form)
      const { owners } = matchStudents(names.map(claimOf), students)
      expect(names.map((name) => owners.get(name))).toEqual(all.map(({ login }) => [login]))
    }
  })

  it.each([
    ['Maria García', 'Maria José García López'],
    ['Maria García 5176650', 'Maria José García López'],
    ['Dan Dogwood', 'Dan D. Dogwood'],
    ['Ann Ash (ready)', 'Ann Ash'],
  ])('finds "%s" for %s', (folder, name) => {
    expect(ownersIn(`id,name\n7,${name}\n8,Eve Elm\n`, [`${folder}_51_assignsubmission_file_`])).toEqual([['7']])
  })

  it.each(['Maria', 'Maria 5176650', 'García'])('gives "%s" to nobody: that is a part of many names', (folder) => {
    const roster = 'id,name\n7,Maria José García López\n8,Eve Elm\n'
    expect(ownersIn(roster, [`${folder}_51_assignsubmission_file_`])).toEqual([[]])
  })

  it('is found by what the roster says in any column', () => {
    const roster =
      'id,name,Which login do you have?,Phone\n1,Ann Ash,wolf-77,0151 2345\n2,Bob Birch,bear-12,0151 2346\n'
    const { students, clues } = parseRoster(roster, 'r.csv')
    const claims = ['gossip-wolf-77', 'bear-12_gossip'].map(claimOf)
    expect([...matchStudents(claims, students, clues).owners.values()]).toEqual([['1'], ['2']])
  })

  it('names those between whom nothing decides, and believes the roster then', () => {
    const twice = 'email,name,submission\na@x.example,Anna Li,\nb@x.example,Anna Li,\n'
    const names = ['Anna Li_51_assignsubmission_file_', 'Anna Li_52_assignsubmission_file_']
    const claims = names.map((name) => ({ ...claimOf(name), paths: [name] }))
    const { owners, unsure } = matchStudents(claims, parseRoster(twice, 'r.csv').students)
    expect(owners.size).toBe(0)
    expect([...unsure.values()]).toEqual([
      ['a@x.example', 'b@x.example'],
      ['a@x.example', 'b@x.example'],
    ])
    // With one of them named, only one is left for the other.
    const said = twice.replace('Li,\n', `Li,${names[1]}/\n`)
    expect([...matchStudents(claims, parseRoster(said, 'r.csv').students).owners]).toEqual([
      [names[0], ['b@x.example']],
      [names[1], ['a@x.example']],
    ])
  })
})

describe("a platform's own numbers", () => {
  const canvas = `Student,ID,SIS Login ID,Section
"Li, Wei",1001,liwei,1
"Wei, Li",1002,weili,1
"García López, María José",1003,mj,1
`

  it('tell apart people whose names are those of others, in another order', () => {
    const names = ['liwei_1001_7_gossip.ts', 'weili_1002_8_gossip.ts', 'garcíalópezmaríajosé_1003_9_gossip.ts']
    expect(ownersIn(canvas, names)).toEqual([['1001'], ['1002'], ['1003']])
    const onMacs = names.map((name) => name.normalize('NFD'))
    expect(ownersIn(canvas, onMacs)).toEqual([['1001'], ['1002'], ['1003']])
  })

  it('do not count for somebody of another name, and names do not count with the number of somebody else', () => {
    expect(ownersIn(canvas, ['teamred_1001_7_gossip.ts', 'liwei_1009_8_gossip.ts'])).toEqual([[], []])
  })

  const moodle = (participant: string): string => `Identifier,Full name,Group,Grade,Last modified (grade)
${participant}51,Ann Ash,red,,-
${participant}52,Bob Birch,blue,,-
`

  it("are not mixed up with those of Moodle's groups", () => {
    const folder = 'blue_51_assignsubmission_file_'
    expect(ownersIn(moodle('Participant '), [folder])).toEqual([['Participant 52']])
  })

  it('are enough where work is marked without names, in any language', () => {
    expect(ownersIn(moodle('Participant '), ['Participant_51_assignsubmission_file_'])).toEqual([['Participant 51']])
    expect(ownersIn(moodle('Teilnehmer/in'), ['Teilnehmerin_52_assignsubmission_file_'])).toEqual([['Teilnehmer/in52']])
  })

  it('are not the ids of a roster that somebody has written', () => {
    const own = 'id,name\n51,Bob Birch\n52,Ann Ash\n'
    expect(ownersIn(own, ['Ann Ash_51_assignsubmission_file_', 'Cem Cedar_52_assignsubmission_file_'])).toEqual([
      ['52'],
      [],
    ])
  })
})
