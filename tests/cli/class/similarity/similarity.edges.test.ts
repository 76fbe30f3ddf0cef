/** The limits, the order and the lines of similar pairs, with programs whose blocks share nothing by chance. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { deriveStream } from '@peerlab/engine'
import { expect, it } from 'vitest'
import { correlation, failureGroups, itemStatistics } from '../../../../cli/class/outputs/item-analysis.ts'
import { similarityOf } from '../../../../cli/class/similarity/lab-similarity.ts'
import {
  hashesOf,
  ownHashes,
  similarPairs,
  type Lines,
  type Program,
} from '../../../../cli/class/similarity/similarity.ts'
import { gramsOf, gramTokens, windowGrams, winnow } from '../../../../cli/class/similarity/winnowing.ts'
import type { TaskVerdict } from '../../../../cli/grading/report.ts'
import { starterText } from '../../../../cli/grading/lab/starter.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { gossip, reportOf } from '../../support/class.ts'
import { handInOf, range } from '../../support/class-data.ts'

const words = ['if', 'for', 'let', 'new', 'try', 'do', '(', ')', '{', '}', '[', ']', 'a', '1']

/** One line for each letter, with exactly as many tokens as a fingerprint has. Each letter has its own first and last one. */
function textOf(letters: string): string {
  const ends =
    'class const break case catch else enum from get in is of set this throw void while with yield var'.split(' ')
  const lineOf = (letter: string): string => {
    const random = deriveStream(7, letter)
    const end = ends[letter.charCodeAt(0) - 97]!
    return [end, ...range(gramTokens - 2).map(() => random.pick(words)), end].join(' ')
  }
  return [...letters].map(lineOf).join('\n')
}

/** A space begins a new file. */
const programOf = (name: string, letters: string): Program => ({
  name,
  files: letters.split(' ').map((own, i) => ({ path: 'zyx'[i]!, text: textOf(own) })),
})
const anyPair = { common: [], threshold: 0, fewest: 1 }
const inWords = ({ path, from, to }: Lines): string => `${path}${from}-${to}`

it.each([
  ['one block at different places', 'abc', 'deabc', '', ['z1-3 z3-5']],
  ['two blocks with something between them on one side', 'abcd', 'abecd', '', ['z1-2 z1-2', 'z3-4 z4-5']],
  ['two blocks in a different order', 'abcde', 'defab', '', ['z1-2 z4-5', 'z4-5 z1-2']],
  ['two lines that changed places', 'ab', 'ba', '', ['z1-2 z1-2']],
  ['blocks in two files', 'ab cd', 'abcd', '', ['y1-2 z3-4', 'z1-2 z1-2']],
  ['a block that one has twice', 'ab', 'eabfab', '', ['z1-2 z2-3']],
  ['a block next to the starter', 'abecd', 'abfcd', 'ab', ['z4-5 z4-5']],
])('a pair with %s has these lines', (_, left, right, common, matches) => {
  const [pair] = similarPairs([programOf('ann', left), programOf('bob', right)], {
    ...anyPair,
    common: [textOf(common)],
  })
  expect(pair!.matches.map((match) => `${inWords(match.left)} ${inWords(match.right)}`)).toEqual(matches)
})

it('a pair is shown from exactly the threshold and the fewest fingerprints, as a share of the smaller program', () => {
  const programs = [programOf('ann', 'ab cd'), programOf('bob', 'ab efghi')]
  const [shared, own] = [programOf('', 'ab'), programs[0]!].map((program) => ownHashes(program, []).size) as [
    number,
    number,
  ]
  const limits = { common: [], threshold: shared / own, fewest: shared }
  expect(similarPairs(programs, limits)).toMatchObject([{ shared, share: shared / own }])
  expect(similarPairs(programs, { ...limits, fewest: shared + 1 })).toEqual([])
  expect(similarPairs(programs, { ...limits, threshold: shared / own + 0.01 })).toEqual([])
})

it('code that too many programs have counts neither as shared nor as their own', () => {
  const programs = [programOf('ann', 'ab cd'), programOf('bob', 'ab cd'), programOf('cem', 'ab')]
  expect(similarPairs(programs, { ...anyPair, most: 3 })).toHaveLength(3)
  expect(similarPairs(programs, { ...anyPair, most: 2 })).toMatchObject([{ left: { name: 'ann' }, share: 1 }])
})

it('pairs are ordered by their share, then by their size, then by their names', () => {
  const all = { a: 'abcdefg hi', b: 'abcdefg jk', y: 'lm', z: 'lm', e: 'nopq', f: 'nopq', w: 'rs', x: 'rs', v: 'rs' }
  const names = (letters: string) =>
    similarPairs(
      [...letters].map((name) => programOf(name, all[name as 'a'])),
      anyPair,
    ).map(({ left, right }) => left.name + right.name)
  expect(names('abyzef')).toEqual(['ef', 'yz', 'ab'])
  expect(names('xwv')).toEqual(['wv', 'xv', 'xw'])
  expect(names('vwx')).toEqual(['vw', 'vx', 'wx'])
})

it('the hashes of a list of texts are those of each text, whatever was asked before', () => {
  const hashes = (...all: string[]) =>
    new Set(all.flatMap((letters) => gramsOf(textOf(letters)).map(({ hash }) => hash)))
  for (const list of [['a', 'b'], ['a', 'c'], ['a'], ['a', 'b', 'c'], ['a', 'b']])
    expect(hashesOf(list.map(textOf))).toEqual(hashes(...list))
  expect(hashes('a').size).toBe(1)
  expect(hashes('ab').size).toEqual(gramTokens + 1)
})

it.each<[what: string, hashes: number[], without: number[], chosen: number[]]>([
  ['the last of equal hashes', range(windowGrams + 1).map(() => 5), [], [windowGrams - 1, windowGrams]],
  ['one hash for two windows', [5, 1, ...range(windowGrams - 1).map(() => 5)], [], [1]],
  ['one hash in each short part', [0, 3, 4, 0, 0, 2, 1], [0], [1, 6]],
])('winnowing chooses %s', (_, hashes, without, chosen) => {
  const grams = hashes.map((hash, from) => ({ hash, from, to: from }))
  expect(winnow(grams, new Set(without)).map(({ from }) => from)).toEqual(chosen)
})

it('in a lab, copies of the solution or the engine are like the reference but are not a pair, and the starter is neither', () => {
  const [solution, engine] = ['solutions/03-gossip/gossip.ts', 'engine/protocols/gossip.ts'].map((path) =>
    readFileSync(join(projectRoot, path), 'utf8'),
  )
  const texts = { starter: starterText(gossip, 'gossip.ts'), solution: solution!, engine: engine!, own: textOf('abcd') }
  const handIns = Object.entries(texts).flatMap(([name, text]) =>
    [name, `${name} 2`].map((each) => handInOf(each, { files: [{ path: 'gossip.ts', text }] })),
  )
  const { like, pairs } = similarityOf(gossip, handIns)
  expect(Object.keys(texts).map((name) => like.get(name))).toEqual([undefined, 1, 1, 0])
  expect(pairs).toMatchObject([{ left: { name: 'own' }, right: { name: 'own 2' } }])
})

it('failures are one kind if they differ only in numbers, and "all tasks" needs several tasks with one result', () => {
  const kinds = (...rows: (readonly Omit<TaskVerdict, 'task'>[])[]): string[] => {
    const reportFor = (verdicts: (typeof rows)[number]) => {
      const tasks = gossip.tasks.slice(0, verdicts.length)
      return reportOf(
        { ...gossip, tasks },
        verdicts.map((verdict, i) => ({ ...verdict, task: tasks[i]!.id })),
      )
    }
    const groups = failureGroups(rows.map((verdicts, i) => ({ submission: String(i), reports: [reportFor(verdicts)] })))
    return groups.map(({ task, what, who }) => `${task}: ${what}: ${who.join('')}`)
  }
  const failed = (message: string) => ({ status: 'failed', message }) as const
  expect(kinds([failed('no property 7')], [failed('after 12.25 ms')], [failed('after 3 ms\nmore')])).toEqual([
    ...['deliver: after # ms: 12', 'deliver: no property #: 0'],
  ])
  expect(kinds([failed(`property  ${'7'.repeat(300)}`)])).toEqual([`deliver: ${'7'.repeat(200)}: 0`])
  expect(kinds([{ status: 'passed' }, { status: 'passed' }])).toEqual([])
  expect(kinds([failed('a'), failed('a'), failed('b')])).toHaveLength(3)
  expect(kinds([failed('a'), { status: 'crashed', message: 'a' }])).toHaveLength(2)
  expect(itemStatistics([])).toEqual([])
})

it('a task has no discrimination if everyone has the same points in the other tasks', () => {
  expect(correlation([0, 1], [5, 5])).toBeNull()
})
