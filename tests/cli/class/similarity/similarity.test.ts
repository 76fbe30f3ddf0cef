import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  correlation,
  failureGroups,
  itemStatistics,
  type SubmissionReports,
} from '../../../../cli/class/outputs/item-analysis.ts'
import {
  allGramHashes,
  overlapFraction,
  ownHashes,
  similarPairs,
  type Program,
} from '../../../../cli/class/similarity/similarity.ts'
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

  it('returns non-empty tokens with valid line numbers for arbitrary input', () => {
    const piece = fc.oneof(
      fc.constantFrom('`', '"', "'", '/*', '*/', '//', '\\', '\n', '${', '}', '#', '\ud800'),
      fc.string(),
    )
    fc.assert(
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
  it('winnowing with window size w and k-grams detects every shared run of w + k - 1 tokens, at any position', () => {
    fc.assert(
      fc.property(program(15, 25), program(0, 20), program(0, 20), (shared, front, back) => {
        fc.pre(tokensOf(shared).length >= gramTokens + windowGrams - 1)
        const hashes = (text: string): Set<number> => new Set(winnow(kGrams(text)).map(({ hash }) => hash))
        const other = hashes(shared)
        expect([...hashes(`${front}\n${shared}\n${back}`)].some((hash) => other.has(hash))).toBe(true)
      }),
      cases(150),
    )
  })

  it('selects a minimal hash from every window', () => {
    fc.assert(
      fc.property(program(10, 60), (text) => {
        const grams = kGrams(text)
        const chosen = new Set(winnow(grams))
        for (let i = 0; i + windowGrams <= grams.length; i++) {
          const window = grams.slice(i, i + windowGrams)
          const least = Math.min(...window.map(({ hash }) => hash))
          expect(window.some((gram) => gram.hash === least && chosen.has(gram))).toBe(true)
        }
      }),
      cases(100),
    )
  })

  it('never selects an excluded k-gram', () => {
    const without = new Set(kGrams(starter).map(({ hash }) => hash))
    expect(winnow(kGrams(starter), without)).toEqual([])
    expect(winnow(kGrams(solution), without).every(({ hash }) => !without.has(hash))).toBe(true)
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
        common: [starter],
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
    expect(similarPairs([programOf('ann', starter), programOf('bob', starter)], { common: [starter] })).toEqual([])
    expect(
      similarPairs([programOf('ann', solution), programOf('bob', solution)], { common: [starter, solution] }),
    ).toEqual([])
    const many = Array.from({ length: 11 }, (_, i) => programOf(`student ${i}`, originalCode))
    expect(similarPairs(many.slice(1), { common: [] })).toHaveLength(45)
    expect(similarPairs(many, { common: [] })).toEqual([])
  })

  it('finds the same pairs regardless of the order of the programs', () => {
    const programs = [
      programOf('ann', originalCode),
      programOf('bob', renamed),
      programOf('cem', `${originalCode}\n${solution}`),
    ]
    const names = (order: readonly Program[]): readonly string[] =>
      similarPairs(order, { common: [starter] }).map(
        ({ left, right, share }) => [left.name, right.name].sort().join() + share,
      )
    expect(names(programs).toSorted()).toEqual(names(programs.toReversed()).toSorted())
    expect(names(programs)).toHaveLength(3)
  })
})

describe('overlapFraction', () => {
  const overlapWithSolution = (code: string) =>
    overlapFraction(ownHashes(programOf('ann', code), [starter]), allGramHashes([solution]))

  it('the overlap is 1 for a copy, 0 for unrelated code, and null for unmodified starter code', () => {
    expect(overlapWithSolution(solution)).toBe(1)
    expect(overlapWithSolution(originalCode)).toBe(0)
    expect(overlapWithSolution(starter)).toBeNull()
  })
})

describe('item analysis', () => {
  const row = (
    submission: string,
    passed: readonly number[],
    message = 'property  it holds\nmore',
  ): SubmissionReports => ({
    submission,
    reports: [
      reportOf(
        gossip,
        gossip.tasks.map(({ id }, i): TaskVerdict =>
          passed.includes(i) ? { task: id, status: 'passed' } : { task: id, status: 'failed', message },
        ),
      ),
    ],
  })

  it("computes each task's pass rate, mean score, and discrimination index", () => {
    const items = itemStatistics([row('a', [0, 1]), row('b', [0, 1]), row('c', [0]), row('d', [])])
    expect(items[0]).toMatchObject({ task: 'deliver', passed: 3, graded: 4, share: 0.75, mean: 7.5 })
    // The expected value is the correlation of the passes [1, 1, 1, 0] with the other tasks' points [15, 15, 0, 0].
    expect(items[0]!.discrimination).toBeCloseTo(1 / Math.sqrt(3), 12)
    expect(items[1]!.discrimination).toBeCloseTo(1 / Math.sqrt(3), 12)
    expect(items[2]).toMatchObject({ passed: 0, share: 0, discrimination: null })
  })

  it('computes a symmetric, scale-invariant correlation from -1 to 1, or null for a constant variable', () => {
    const values = fc.array(fc.tuple(fc.integer({ min: 0, max: 1 }), fc.integer({ min: 0, max: 90 })), { minLength: 2 })
    fc.assert(
      fc.property(values, (pairs) => {
        const xs = pairs.map(([x]) => x)
        const ys = pairs.map(([, y]) => y)
        const found = correlation(xs, ys)
        expect(found === null).toBe(new Set(xs).size === 1 || new Set(ys).size === 1)
        if (found === null) return
        expect(Math.abs(found)).toBeLessThanOrEqual(1)
        expect(correlation(ys, xs)).toBeCloseTo(found, 9)
        expect(
          correlation(
            xs,
            ys.map((y) => 3 * y + 7),
          ),
        ).toBeCloseTo(found, 9)
        expect(
          correlation(
            xs.map((x) => 1 - x),
            ys,
          ),
        ).toBeCloseTo(-found, 9)
      }),
      cases(200),
    )
  })

  it("groups failures by task and violated property, and doesn't repeat an error that affects every task", () => {
    const broken = row('z', [], 'gossip.ts:3:1: Unexpected "x"')
    const groups = failureGroups([row('a', [0]), row('b', [0]), broken, row('y', [], 'gossip.ts:14:8: Unexpected "x"')])
    expect(groups).toHaveLength(gossip.tasks.length)
    expect(groups[0]).toEqual({
      lab: gossip.id,
      task: 'spread',
      status: 'failed',
      reason: 'it holds',
      submissions: ['a', 'b'],
    })
    expect(groups.at(-1)).toMatchObject({
      task: null,
      reason: 'gossip.ts:#:#: Unexpected "x"',
      submissions: ['z', 'y'],
    })
  })
})
