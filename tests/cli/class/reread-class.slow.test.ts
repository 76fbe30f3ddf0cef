/** Every command that changes a class makes its imports from today's files, or makes none. */
import { globSync, rmSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import { mergeClasses } from '../../../cli/class/merge-classes.ts'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import { regradeClass } from '../../../cli/class/regrade-class.ts'
import { restore } from '../../../cli/class/restore.ts'
import { SandboxedGrader } from '../../../cli/class/submission-grader.ts'
import { withdraw } from '../../../cli/class/withdraw.ts'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { questionIds } from '../support/class-runs.ts'
import { keywordGrader } from '../support/class.ts'
import { gossipWith } from '../support/graded-class.ts'
import { listImports, PlatformTerm } from '../support/platform-term.ts'

/** Each prepares a command about Bob, and returns a function that runs it. */
const commands = {
  set: (term) => () => term.set('bob', '40'),
  answer: async (term) => {
    term.enter('week', 'bob', 0)
    term.download()
    const [id] = questionIds((await term.gradeFile()).output)
    return () => term.answer(id, 'replace')
  },
  withdraw: async (term) => {
    term.submit('bob', 1)
    const [upload] = /(?<=--upload )\w+/.exec((await term.gradeFile()).output)
    return () => term.run((context) => withdraw(context, { student: 'bob', upload, out: term.out }))
  },
  restore: async (term) => {
    await term.run((context) => withdraw(context, { student: 'bob', out: term.out }))
    return () => term.run((context) => restore(context, term.path('grades/backups/before-withdraw-1')))
  },
  regrade: (term) => () =>
    term.run((context) => regradeClass(context, { folder: term.out, task: 'spread' }, () => keywordGrader())),
  merge: async (term) => {
    const copy = await copyAndSet(term, 'bob')
    return () => merge(term, copy)
  },
}

async function copyAndSet(term: PlatformTerm, student: string): Promise<PlatformTerm> {
  const copy = new PlatformTerm(term.platform)
  copyDirectory(term.path(''), copy.path(''))
  await copy.set(student, '40')
  return copy
}

function merge(term: PlatformTerm, copy: PlatformTerm) {
  return term.run((context) => mergeClasses(context, { folders: [copy.out], out: term.out }))
}

async function uploadedTerm(): Promise<PlatformTerm> {
  const term = new PlatformTerm('canvas')
  await term.gradeAndUpload()
  term.download()
  await term.gradeFile()
  return term
}

const importsOf = (term: PlatformTerm): string[] => globSync('**/gradebook-canvas.csv', { cwd: term.out })

describe.each(Object.entries(commands))('class %s', (_, prepare) => {
  it("counts an edit in an export that no run has read, and doesn't overwrite it", async () => {
    const term = await uploadedTerm()
    const run = await prepare(term)
    term.enter('week', 'ann', 51)
    term.download()
    term.upload(await run())
    expect([term.uploaded.week.ann, term.uploaded.term.ann]).toEqual([51, 50.5])
    expect(term.uploaded).toEqual(term.gradebook)
  })

  it('leaves no import without the files, and says to grade again', async () => {
    const term = await uploadedTerm()
    const run = await prepare(term)
    rmSync(term.path('roster.csv'))
    const result = await run()
    expect([importsOf(term), listImports(result)]).toEqual([[], []])
    expect(result.output).toContain('Before you upload anything, grade again: npx peerlab class grade')
  })
})

it('leaves new work to "class grade", which then uploads it with the manual grade', async () => {
  const term = await uploadedTerm()
  term.submit('ann', 3)
  const { output } = await term.set('bob', '40')
  expect([output.includes("work or submission times that Peerlab hasn't graded"), importsOf(term)]).toEqual([true, []])
  await term.gradeAndUpload()
  expect(term.uploaded.week).toEqual({ ann: 35, bob: 40 })
})

it("doesn't replace an edit with a merged grade whose copy never saw that edit", async () => {
  const term = await uploadedTerm()
  const copy = await copyAndSet(term, 'ann')
  term.enter('week', 'ann', 51)
  term.download()
  term.upload(await merge(term, copy))
  expect(term.uploaded.week).toEqual({ ann: 51, bob: 25 })
})

it("runs no student's code to choose among their new files", async () => {
  const term = await uploadedTerm()
  const grade = vi.spyOn(SandboxedGrader.prototype, 'grade').mockRejectedValue(new Error('ran'))
  term.write({ 'work/ann/second.ts': gossipWith('once') })
  await term.set('bob', '40')
  expect([grade.mock.calls, importsOf(term)]).toEqual([[], []])
  grade.mockRestore()
})

/** Grades with a grader that calls `beforeBob` whenever it gets his work. */
function gradeWith(term: PlatformTerm, beforeBob: () => void, grader?: string) {
  const createGrader = () => keywordGrader((submission) => (submission === 'bob' ? beforeBob() : undefined))
  return term.run(async (context) => {
    const request = { submissions: term.path('class.yaml'), jobs: '1' }
    return gradeClass(context, await planGrading(request, term.now, { createGrader, grader }), createGrader)
  })
}

function failToCompile(): never {
  throw new Error('no compiler')
}

const secondVersion = { 'work/bob/second.ts': gossipWith('deliver', 'spread', 'once') }

describe.each([
  ["couldn't grade", {}, failToCompile],
  ["couldn't choose among the versions of", secondVersion, failToCompile],
  ['was interrupted before it graded', {}, () => void process.emit('SIGINT', 'SIGINT')],
])("if the last run %s Bob's work", (_, files, beforeBob) => {
  async function gradedTerm(): Promise<PlatformTerm> {
    const term = new PlatformTerm('canvas')
    term.write(files)
    await gradeWith(term, beforeBob)
    return term
  }

  it('the imports leave out his grade until it is set manually', async () => {
    const term = await gradedTerm()
    expect((await term.set('ann', '30')).output).toContain("This work hasn't been graded.")
    expect(term.readImport('week/gradebook-canvas.csv')).toMatchObject([{ student: 'ann', grade: 30 }])
    term.upload(await term.set('bob', '40'))
    expect(term.uploaded.week).toEqual({ ann: 30, bob: 40 })
  })

  it.each(['gossip.ts', 'second.ts'])('a new %s from him still leaves no import', async (name) => {
    const term = await gradedTerm()
    term.write({ [`work/bob/${name}`]: gossipWith('ttl') })
    await term.set('ann', '30')
    expect(importsOf(term)).toEqual([])
  })
})

it.each(['set', 'regrade'])("class %s keeps an earlier grader's choice of version until the next run", async (name) => {
  const term = new PlatformTerm('canvas')
  term.write(secondVersion)
  await gradeWith(term, () => undefined, 'an earlier grader')
  await commands[name](term)()
  expect(importsOf(term)).toContain('week/gradebook-canvas.csv')
  const onRun = vi.fn()
  await gradeWith(term, onRun)
  // The public tests run on both versions, and then the better one is graded.
  expect(onRun).toHaveBeenCalledTimes(3)
})

it('keeps the imports if two downloads have the same best version beside different drafts', async () => {
  const term = new PlatformTerm('canvas')
  const best = gossipWith('deliver', 'spread', 'once')
  term.write({ 'work/bob/second.ts': best, 'late/bob/second.ts': best, 'late/bob/gossip.ts': gossipWith('ttl') })
  await term.gradeFile(term.read('../class.yaml').replace('submissions: work', 'submissions: [work, late]'))
  await term.set('ann', '30')
  expect(importsOf(term)).toContain('week/gradebook-canvas.csv')
})
