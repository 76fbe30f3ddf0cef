import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { itemStatistics, type SubmissionReport } from '../../../../cli/class/outputs/item-analysis.ts'
import { allGramHashes, similarPairs, type Program } from '../../../../cli/class/similarity/similarity.ts'
import { tokensOf } from '../../../../cli/grading/lab/tokens.ts'
import { kGrams, gramTokens, windowGrams, winnow } from '../../../../cli/class/similarity/winnowing.ts'
import type { TaskVerdict } from '../../../../cli/grading/report.ts'
import { foldersOf } from '../../../../cli/grading/lab/lab-folders.ts'
import { starterText } from '../../../../cli/grading/lab/starter.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { gossip, reportOf } from '../../support/class.ts'

const starter = starterText(gossip, 'gossip.ts')
const solution = readFileSync(join(foldersOf(gossip.id).solution, 'gossip.ts'), 'utf8')

const kinds = (text: string): readonly string[] => tokensOf(text).map(({ kind }) => kind)

describe('tokensOf', () => {
  it('ignores identifier names, literal values, comments, and formatting', () => {
    const text = 'const a = f("x", 12) /* no */ + `t ${a}`; // end'
    expect(kinds("let\n q=\ng('yy' ,0.5e-3)+``").join(' ')).toBe('let n = n ( s 0 ) + s')
    expect(kinds(text).join(' ')).toBe('const n = n ( s 0 ) + s')
  })

  it.each([
    ['a regular expression that contains a quote', 'a = /["`]/g; b', 'n = s n'],
    ['nested template literals', '`a ${`b ${c}`} d` + e', 's + n'],
    ['a division after a non-null assertion', '`${a[0]! / 2}` + b! / c', 's + n / n'],
    ['nested type arguments', 'a<b<c>>', 'n < n < n > >'],
  ])('stays in sync after %s', (_, code, expected) => {
    expect(kinds(code).join(' ')).toBe(expected)
  })

  it('tracks line numbers across multiline comments and strings', () => {
    expect(tokensOf('a /*\n\n*/ b `\n` c').map(({ line }) => line)).toEqual([1, 3, 3, 4])
  })

  it('returns non-empty tokens with valid line numbers for arbitrary input', async () => {
    const piece = fc.oneof(
      fc.constantFrom('`', '"', "'", '/*', '*/', '//', '\\', '\n', '${', '}', '#', '\ud800'),
      fc.string(),
    )
    await fc.assert(
      fc.property(fc.array(piece), (pieces) => {
        const tokens = tokensOf(pieces.join(''))
        const lines = pieces.join('').split('\n').length
        expect(tokens.every(({ kind, line }) => kind !== '' && line >= 1 && line <= lines)).toBe(true)
      }),
      cases(300),
    )
  })
})

/** The statements that random programs are built from. */
const statement = fc.constantFrom(
  'a = b + c',
  'if (a) b()',
  'for (;;) { a.b }',
  'return [a, b]',
  'x?.y(z!)',
  'throw a',
  'a++',
)
const program = (min: number, max: number) =>
  fc.array(statement, { minLength: min, maxLength: max }).map((all) => all.join('\n'))

describe('winnowing', () => {
  it('winnowing with window size w and k-grams detects every shared run of w + k - 1 tokens, at any position', async () => {
    await fc.assert(
      fc.property(program(15, 25), program(0, 20), program(0, 20), (shared, front, back) => {
        fc.pre(tokensOf(shared).length >= gramTokens + windowGrams - 1)
        const hashes = (text: string): Set<number> => new Set(winnow(kGrams(text)).map(({ hash }) => hash))
        const other = hashes(shared)
        expect([...hashes(`${front}\n${shared}\n${back}`)].some((hash) => other.has(hash))).toBe(true)
      }),
      cases(150),
    )
  })
})

const programOf = (name: string, text: string): Program => ({ name, files: [{ path: 'gossip.ts', text }] })

/** Code that resembles neither the starter nor the solution. */
const originalCode = `export class Gossip {
  seen = {}
  onCommand(command) { this.seen[command.id] = command; this.spread(command.id, command.payload, this.options.ttl, null) }
  spread(id, payload, ttl, except) {
    let list = []
    for (let i = 0; i < this.host.neighbors.length; i++) {
      const peer = this.host.neighbors[i]
      if (peer !== except) list.push(peer)
    }
    let count = 0
    while (count < this.options.fanout && list.length > 0) {
      const index = Math.floor(this.host.random.next() * list.length)
      this.host.send(list[index], { type: 'rumor', id: id, payload: payload, ttl: ttl })
      list.splice(index, 1)
      count = count + 1
    }
  }
}`
const renamed = originalCode
  .replaceAll('spread', 'tellOthers')
  .replaceAll('list', 'candidates')
  .replace(/\n/g, '\n\n  // mine\n')

describe('similarPairs', () => {
  it('detects a copy despite renaming, comments, and line breaks, and reports the lines in both files', () => {
    const [pair, ...others] = similarPairs(
      [programOf('ann', originalCode), programOf('bob', renamed), programOf('cem', solution)],
      {
        common: allGramHashes([starter]),
      },
    )
    expect(others).toEqual([])
    expect(pair!.left.name).toBe('ann')
    expect(pair!.right.name).toBe('bob')
    expect(pair!.share).toBe(1)
    expect(pair!.matches[0]).toEqual({
      left: { path: 'gossip.ts', from: 1, to: originalCode.split('\n').length },
      right: { path: 'gossip.ts', from: 1, to: renamed.split('\n').length },
    })
  })

  it('ignores common code and code that more than ten programs share', () => {
    expect(
      similarPairs([programOf('ann', starter), programOf('bob', starter)], { common: allGramHashes([starter]) }),
    ).toEqual([])
    expect(
      similarPairs([programOf('ann', solution), programOf('bob', solution)], {
        common: allGramHashes([starter, solution]),
      }),
    ).toEqual([])
    const many = Array.from({ length: 11 }, (_, i) => programOf(`student ${i}`, originalCode))
    expect(similarPairs(many.slice(1), { common: new Set() })).toHaveLength(45)
    expect(similarPairs(many, { common: new Set() })).toEqual([])
  })
})

describe('item analysis', () => {
  const row = (
    submission: string,
    passed: readonly number[],
    message = 'property  it holds\nmore',
  ): SubmissionReport => ({
    submission,
    report: reportOf(
      gossip,
      gossip.tasks.map(({ id }, i): TaskVerdict =>
        passed.includes(i) ? { task: id, status: 'passed' } : { task: id, status: 'failed', message },
      ),
    ),
  })

  it("computes each task's pass rate, mean score, and discrimination index", () => {
    const items = itemStatistics([row('a', [0, 1]), row('b', [0, 1]), row('c', [0]), row('d', [])])
    expect(items[0]).toMatchObject({ task: 'deliver', passed: 3, graded: 4, mean: 7.5 })
    // The expected value is the correlation of the passes [1, 1, 1, 0] with the other tasks' points [15, 15, 0, 0].
    expect(items[0]!.discrimination).toBeCloseTo(1 / Math.sqrt(3), 12)
    expect(items[1]!.discrimination).toBeCloseTo(1 / Math.sqrt(3), 12)
    expect(items[2]).toMatchObject({ passed: 0, discrimination: null })
  })
})
