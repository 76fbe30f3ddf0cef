/** Tests interrupted, sharded, and repeated grading with a fake grader that runs no code. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import { mergeClasses } from '../../../cli/class/merge-classes.ts'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import type { GradingRequest } from '../../../cli/class/grade-options.ts'
import { regradeClass } from '../../../cli/class/regrade-class.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { filesOf, keywordGrader, captureOutput, writeFiles, type KeywordGrader } from '../support/class.ts'
import { isRelease } from '../../support/sample.ts'
import { createTempDir } from '../../support/temp-dir.ts'

let folder: string
const at = (name: string): string => join(folder, name)
const names = ['ann', 'bob', 'cem', 'dan', 'eve', '=fay', 'g h']

beforeEach(() => {
  folder = createTempDir()
  for (const [i, name] of names.entries()) {
    const text = ['deliver', 'spread', 'once', 'ttl', 'fanout', 'repair'].slice(0, i).join(' ')
    writeFiles(at('submissions'), {
      [`${name}/03-gossip/gossip.ts`]: text,
      [`${name}/00-hello/hello.ts`]: `answer ${i}`,
    })
  }
})

afterEach(() => {
  process.exitCode = undefined // An interrupted command sets the exit code.
})

interface GradeRun {
  readonly output: string
  readonly grader: KeywordGrader
}

async function grade(out: string, more: Partial<GradingRequest> = {}, grader = keywordGrader()): Promise<GradeRun> {
  const { context, said } = captureOutput()
  const request = { submissions: at('submissions'), out: at(out), labs: 'gossip,hello', jobs: '2', ...more }
  await gradeClass(context, await planGrading(request), () => grader)
  return { output: said(), grader }
}

/** Returns a grader that emits SIGINT after it has started `count` submissions. */
function interruptedAfter(count: number): KeywordGrader {
  let left = count
  return keywordGrader(() => {
    if (left-- === 0) process.emit('SIGINT')
  })
}

describe('class grade', () => {
  it('produces the same output files no matter how often it is interrupted', async () => {
    await grade('whole')
    const expected = filesOf(at('whole'))
    expect(Object.keys(expected)).toHaveLength(4 + 3 * names.length)
    await fc.assert(
      fc.property(
        fc.array(fc.nat({ max: 8 }), { maxLength: 4 }),
        fc.integer({ min: 1, max: 3 }),
        async (stops, jobs) => {
          rmSync(at('parts'), { recursive: true, force: true })
          let kept = 0
          for (const count of stops) {
            const { output, grader } = await grade('parts', { jobs: String(jobs) }, interruptedAfter(count))
            expect(grader.graded.length).toBeLessThanOrEqual(14 - kept)
            kept = Number(/Interrupted with (\d+) of 14 lab submissions/.exec(output)?.[1] ?? 14)
            expect(existsSync(join(at('parts'), 'class.sqlite.lock'))).toBe(false)
          }
          await grade('parts', { jobs: String(jobs) })
          expect(filesOf(at('parts'))).toEqual(expected)
          expect((await grade('parts')).grader.graded).toEqual([])
        },
      ),
      cases(isRelease ? 6 : 1),
    )
  })

  it('regrades a submission only if its files or the grading key changed', async () => {
    await grade('out')
    writeFiles(at('submissions'), { 'bob/03-gossip/gossip.ts': 'deliver once', 'eve/notes.md': 'no code' })
    expect((await grade('out')).grader.graded).toEqual(['bob'])
    writeFileSync(at('key'), '0123456789abcdef0123456789abcdef')
    // Bob's earlier version is regraded too.
    expect((await grade('out', { key: at('key') })).grader.graded).toHaveLength(2 * names.length + 1)
    expect((await grade('out', { key: at('key') })).grader.graded).toEqual([])
  })

  it('grades the same code only once, whoever submits it', async () => {
    writeFiles(at('submissions'), { 'bob/03-gossip/gossip.ts': 'repair', 'cem/03-gossip/gossip.ts': 'repair' })
    expect((await grade('out')).grader.graded).toHaveLength(2 * names.length - 1)
    writeFiles(at('submissions'), { 'dan/03-gossip/gossip.ts': 'repair' })
    expect((await grade('out')).grader.graded).toEqual([])
  })

  it.skipIf(process.platform === 'win32')(
    'strips line breaks and control characters from submission names',
    async () => {
      writeFiles(at('submissions'), { 'x\ty\n\u001b[31mred\u202e/03-gossip/gossip.ts': 'deliver' })
      await grade('out')
      const files = filesOf(at('out'))
      const csv = files['gradebook.csv']!
      expect(csv).toContain('\nx y red,')
      const [name] = Object.keys(files).filter((path) => /^reports.x-y.*json$/.test(path))
      const report = JSON.parse(files[name!]!) as { submission: string; sources: string[] }
      expect([report.submission, ...report.sources]).toEqual(['x y red', 'x y red', 'x y red'])
      for (const text of [csv, files['index.html']!]) expect(text).not.toMatch(/(?![\r\n\t])\p{Cc}|\u202e/u)
    },
  )

  it('refuses to write to a class.sqlite that is not a Peerlab database', async () => {
    writeFiles(at('out'), {
      'class.sqlite': 'something else entirely, and longer than a header of SQLite would have to be',
    })
    await expect(grade('out')).rejects.toThrow(/Couldn't open .*class\.sqlite/)
  })

  it('writes a self-contained summary page with no scripts, external URLs, or forms', async () => {
    writeFiles(at('submissions'), {
      'ann/03-gossip/gossip.ts': '<script src="https://example.org/x.js"></script><img src=x onerror=a()>',
    })
    await grade('out')
    const page = readFileSync(join(at('out'), 'index.html'), 'utf8')
    expect(page).toContain("default-src 'none'")
    expect(page).not.toMatch(/<(?:script|link|img|iframe|form|object|embed|base)\b/i)
    expect(page).not.toMatch(/\s(?:src|on\w+|action)\s*=/i)
    expect(
      [...page.matchAll(/href="([^"]*)"/g)].every(([, to]) => /^(?:#\w+|reports\/[a-z0-9_-]+\.html)$/.test(to!)),
    ).toBe(true)
    expect(page).not.toMatch(/url\(|@import/)
  })
})

describe('sharded grading', () => {
  const shard = (number: number): Promise<GradeRun> => grade(`shard-${number}`, { shard: `${number}/3` })
  const merge = async (...folders: readonly string[]): Promise<string> => {
    const { context, said } = captureOutput()
    await mergeClasses(context, { folders: folders.map(at), out: at('merged') })
    return said()
  }

  it('merging shards in any order, even with a duplicate, gives the same output as an unsharded run', async () => {
    await grade('whole')
    const gradedNames = (await Promise.all([shard(1), shard(2), shard(3)])).flatMap(({ grader }) => grader.graded)
    expect(gradedNames.toSorted()).toEqual(names.flatMap((name) => [name, name]).toSorted())
    await merge('shard-3', 'shard-1', 'shard-2', 'shard-1')
    expect(filesOf(at('merged'))).toEqual(filesOf(at('whole')))
  })

  it('refuses to merge shards with different deadlines or submissions', async () => {
    await shard(1)
    await grade('shard-2', { shard: '2/3', due: '2026-11-30' })
    await expect(merge('shard-1', 'shard-2')).rejects.toThrow('different deadlines')
    writeFiles(at('submissions'), { 'new/gossip.ts': '' })
    await shard(3)
    await expect(merge('shard-1', 'shard-3')).rejects.toThrow('different lists of submissions')
  })

  it("refuses to grade into another shard's directory", async () => {
    await shard(1)
    await expect(grade('shard-1', { shard: '2/3' })).rejects.toThrow('already contains results for shard 1/3.')
    await expect(grade('shard-1')).rejects.toThrow('already contains results for shard 1/3.')
    expect((await shard(1)).grader.graded).toEqual([])
    await grade('whole')
    await expect(grade('whole', { shard: '1/3' })).rejects.toThrow('already contains results for an unsharded class')
  })

  it('refuses to merge shards with conflicting results', async () => {
    await grade('a')
    writeFiles(at('submissions'), { 'ann/03-gossip/gossip.ts': 'ttl' })
    await grade('b')
    await expect(merge('a', 'b')).rejects.toThrow(/a and .*b have different results for ann in 03-gossip/)
  })
})

describe('class regrade', () => {
  const regrade = async (grader: KeywordGrader, more: object = {}): Promise<string> => {
    const { context, said } = captureOutput()
    await regradeClass(context, { folder: at('out'), task: 'cost', ...more }, () => grader)
    return said()
  }

  /** Returns a grader that passes the `cost` task for every submission. */
  const passingGrader = (): KeywordGrader => {
    const grader = keywordGrader()
    const gradeWithCost: KeywordGrader['grade'] = (request) => {
      const files = request.labSubmission.files.map((file) => ({ ...file, text: `${file.text} cost` }))
      return grader.grade({ ...request, labSubmission: { ...request.labSubmission, files } })
    }
    return { ...grader, grade: gradeWithCost }
  }

  it('reports progress while regrading', async () => {
    await grade('out')
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
    onTestFinished(() => void vi.useRealTimers())
    const output = await regrade(
      keywordGrader(() => void vi.advanceTimersByTime(10_000)),
      { jobs: '1' },
    )
    const shares = output.match(/^\d of 7 submissions \(\d+%\)/gm)
    expect(shares).toEqual([0, 14, 28, 42, 57, 71, 85].map((share, i) => `${i} of 7 submissions (${share}%)`))
    expect(output).not.toMatch(/NaN|undefined|\d failed/)
  })

  it('an interrupted regrade changes no results', async () => {
    await grade('out')
    const before = filesOf(at('out'))
    expect(await regrade(interruptedAfter(3))).toContain('Interrupted. No grades were changed.')
    expect(filesOf(at('out'))).toEqual(before)
  })

  it('regrading rejects a missing or different grading key, and an unknown task or lab', async () => {
    writeFileSync(at('key'), '0123456789abcdef0123456789abcdef')
    writeFileSync(at('other'), 'fedcba9876543210fedcba9876543210')
    await grade('out', { key: at('key') })
    await expect(regrade(passingGrader())).rejects.toThrow('but you passed no key')
    await expect(regrade(passingGrader(), { key: at('other') })).rejects.toThrow('but you passed key')
    await expect(regrade(passingGrader(), { key: at('key'), task: 'costs' })).rejects.toThrow('Unknown task "costs"')
    await expect(regrade(passingGrader(), { key: at('key'), task: undefined })).rejects.toThrow(
      'Missing required option --task',
    )
    await expect(regrade(passingGrader(), { key: at('key'), lab: 'partitions' })).rejects.toThrow(
      "wasn't graded for this class",
    )
    expect(await regrade(passingGrader(), { key: at('key') })).toContain('7 results changed.')
  })
})
