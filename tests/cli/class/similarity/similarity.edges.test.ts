/**
 * Tests the thresholds, ordering, and line ranges of similar pairs, using blocks of code that can't match by accident.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { deriveStream } from '@peerlab/engine'
import { expect, it } from 'vitest'
import { correlation, failureGroups, itemStatistics } from '../../../../cli/class/outputs/item-analysis.ts'
import { labSimilarity } from '../../../../cli/class/similarity/lab-similarity.ts'
import {
  allGramHashes,
  ownHashes,
  similarPairs,
  type LineRange,
  type Program,
} from '../../../../cli/class/similarity/similarity.ts'
import { gramHashes, gramTokens, windowGrams, winnow } from '../../../../cli/class/similarity/winnowing.ts'
import type { TaskVerdict } from '../../../../cli/grading/report.ts'
import { starterText } from '../../../../cli/grading/lab/starter.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { gossip, reportOf } from '../../support/class.ts'
import { labSubmissionOf, range } from '../../support/class-data.ts'

const words = ['if', 'for', 'let', 'new', 'try', 'do', '(', ')', '{', '}', '[', ']', 'a', '1']

/**
 * Turns each letter into a line that's exactly one k-gram long and starts and ends with a token unique to that letter.
 */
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

/** Builds a program from a string of letters, in which a space starts a new file. */
const programOf = (name: string, letters: string): Program => ({
  name,
  files: letters.split(' ').map((own, i) => ({ path: 'zyx'[i]!, text: textOf(own) })),
})
const anyPair = { common: new Set(), threshold: 0, minShared: 1 }
const formatRange = ({ path, from, to }: LineRange): string => `${path}${from}-${to}`

it.each([
  ['one block at different positions', 'abc', 'deabc', '', ['z1-3 z3-5']],
  ['two blocks that are separated in only one program', 'abcd', 'abecd', '', ['z1-2 z1-2', 'z3-4 z4-5']],
  ['two blocks in a different order', 'abcde', 'defab', '', ['z1-2 z4-5', 'z4-5 z1-2']],
  ['two swapped lines', 'ab', 'ba', '', ['z1-2 z1-2']],
  ['blocks in two files', 'ab cd', 'abcd', '', ['y1-2 z3-4', 'z1-2 z1-2']],
  ['a block that one program repeats', 'ab', 'eabfab', '', ['z1-2 z2-3']],
  ['a block next to starter code', 'abecd', 'abfcd', 'ab', ['z4-5 z4-5']],
])('reports the matching lines for a pair with %s', (_, left, right, common, matches) => {
  const [pair] = similarPairs([programOf('ann', left), programOf('bob', right)], {
    ...anyPair,
    common: allGramHashes([textOf(common)]),
  })
  expect(pair!.matches.map((match) => `${formatRange(match.left)} ${formatRange(match.right)}`)).toEqual(matches)
})

it('two programs are reported as similar when they exactly meet the thresholds for shared hashes', () => {
  const programs = [programOf('ann', 'ab cd'), programOf('bob', 'ab efghi')]
  const [shared, own] = [programOf('', 'ab'), programs[0]!].map((program) => ownHashes(program, new Set()).size) as [
    number,
    number,
  ]
  const limits = { common: new Set(), threshold: shared / own, minShared: shared }
  expect(similarPairs(programs, limits)).toMatchObject([{ shared, share: shared / own }])
  expect(similarPairs(programs, { ...limits, minShared: shared + 1 })).toEqual([])
  expect(similarPairs(programs, { ...limits, threshold: shared / own + 0.01 })).toEqual([])
})

it('code that many submissions share is excluded from both the match count and the program size', () => {
  const programs = [programOf('ann', 'ab cd'), programOf('bob', 'ab cd'), programOf('cem', 'ab')]
  expect(similarPairs(programs, { ...anyPair, maxPrograms: 3 })).toHaveLength(3)
  expect(similarPairs(programs, { ...anyPair, maxPrograms: 2 })).toMatchObject([{ left: { name: 'ann' }, share: 1 }])
})

it('sorts pairs by the fraction of shared code, then by match count, then by name', () => {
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

it('allGramHashes() recognizes the same k-grams whether or not earlier calls cached some of the texts', () => {
  const hashes = (...all: string[]) => new Set(all.map(textOf).flatMap(gramHashes))
  for (const list of [['a', 'b'], ['a', 'c'], ['a'], ['a', 'b', 'c'], ['a', 'b']]) {
    const known = allGramHashes(list.map(textOf))
    expect(new Set([...hashes('abc')].filter((hash) => known.has(hash)))).toEqual(hashes(...list))
  }
  expect(hashes('a').size).toBe(1)
  expect(hashes('ab').size).toEqual(gramTokens + 1)
})

it.each<[reason: string, hashes: number[], without: number[], chosen: number[]]>([
  ['the rightmost of equal hashes', range(windowGrams + 1).map(() => 5), [], [windowGrams - 1, windowGrams]],
  ['the same hash only once for two windows', [5, 1, ...range(windowGrams - 1).map(() => 5)], [], [1]],
  ['one hash in each short segment', [0, 3, 4, 0, 0, 2, 1], [0], [1, 6]],
])('winnowing selects %s', (_, hashes, without, chosen) => {
  const grams = hashes.map((hash, from) => ({ hash, from, to: from }))
  expect(winnow(grams, new Set(without)).map(({ from }) => from)).toEqual(chosen)
})

it('code copied from the reference solution or engine is reported separately from student pairs, and starter code is ignored', () => {
  const [solution, engine] = ['solutions/03-gossip/gossip.ts', 'engine/protocols/gossip.ts'].map((path) =>
    readFileSync(join(projectRoot, path), 'utf8'),
  )
  const texts = { starter: starterText(gossip, 'gossip.ts'), solution: solution!, engine: engine!, own: textOf('abcd') }
  const labSubmissions = Object.entries(texts).flatMap(([name, text]) =>
    [name, `${name} 2`].map((each) => labSubmissionOf(each, { files: [{ path: 'gossip.ts', text }] })),
  )
  const { referenceSimilarity, pairs } = labSimilarity(gossip, labSubmissions)
  expect(Object.keys(texts).map((name) => referenceSimilarity.get(name))).toEqual([undefined, 1, 1, 0])
  expect(pairs).toMatchObject([{ left: { name: 'own' }, right: { name: 'own 2' } }])
})

it("groups failure messages that differ only in numbers, and combines a submission's tasks only if all failed the same way", () => {
  const kinds = (...rows: (readonly Omit<TaskVerdict, 'task'>[])[]): string[] => {
    const reportFor = (verdicts: (typeof rows)[number]) => {
      const tasks = gossip.tasks.slice(0, verdicts.length)
      return reportOf(
        { ...gossip, tasks },
        verdicts.map((verdict, i) => ({ ...verdict, task: tasks[i]!.id })),
      )
    }
    const groups = failureGroups(rows.map((verdicts, i) => ({ submission: String(i), report: reportFor(verdicts) })))
    return groups.map(({ task, reason, submissions }) => `${task}: ${reason}: ${submissions.join('')}`)
  }
  const failed = (message: string) => ({ status: 'failed', message }) as const
  expect(kinds([failed('no property 7')], [failed('after 12.25 ms')], [failed('after 3 ms\nmore')])).toEqual([
    ...['deliver: after # ms: 12', 'deliver: no property #: 0'],
  ])
  expect(kinds([failed(`property  ${'7'.repeat(300)}`)])).toEqual([`deliver: ${'7'.repeat(200)}: 0`])
  expect(kinds([{ status: 'passed' }, { status: 'passed' }])).toEqual([])
  expect(kinds([failed('a'), failed('a')])).toEqual(['null: a: 0'])
  expect(kinds([failed('a'), failed('a'), failed('b')])).toHaveLength(3)
  expect(kinds([failed('a'), { status: 'crashed', message: 'a' }])).toHaveLength(2)
  expect(itemStatistics([])).toEqual([])
})

it('correlation() returns null if one of the two variables is constant', () => {
  expect(correlation([0, 1], [5, 5])).toBeNull()
})
