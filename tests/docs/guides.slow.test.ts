/** Runs the examples in the students' and presenters' pages, and compares their sample output with the real output. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Writable } from 'node:stream'
import { stripVTControlCharacters } from 'node:util'
import { compileFunction } from 'node:vm'
import { explain } from '@peerlab/engine/judging'
import { simulate } from '@peerlab/engine/testing'
import { expect, test } from 'vitest'
import { readChapter } from '../../apps/book/build/chapter-files.ts'
import { mistakesOf } from '../../cli/grading/lab/contract-of.ts'
import { findManifest } from '../../cli/grading/lab/manifest.ts'
import { patchedSolution } from '../../cli/labs/starter/solution-text.ts'
import { explanationLines, figureLines, sentenceLines } from '../../cli/labs/watch/failure-text.ts'
import { Output } from '../../cli/shared/output.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { Gossip } from '../../solutions/03-gossip/gossip.ts'
import { findFailure } from '../../tools/bench/failures/find-failure.ts'
import { call, peerlab } from '../cli/support/peerlab.ts'
import { blocksIn, blockUnder, commandsIn, peerlabArguments } from './support/manual.ts'
import { createTempDir } from '../support/temp-dir.ts'

const guide = 'docs/student-guide.md'
const pages = ['student-guide', 'concepts', 'debugging', 'playground', 'presenting', 'workshop-plans']

/** The other commands need a person, a server, a browser, or many seconds, so they're only parsed. */
const quickCommand =
  /^(?:run|trace|scenarios|sweep|plan (?!show talk)|lab (?:next|list|hint|predict|solution|reset|postmortem|dashboard .*--text))/

const sections = pages
  .flatMap((name) => [...Map.groupBy(blocksIn(`docs/${name}.md`), ({ heading }) => heading).values()])
  .map((blocks) => ({
    ...blocks[0]!,
    commands: blocks
      .flatMap(({ language, text }) => (language === 'sh' ? commandsIn(text) : []))
      .map((words) => peerlabArguments(words) ?? [])
      .filter((args) => quickCommand.test(args.join(' '))),
    samples: blocks.filter(({ language }) => language === 'text').map(({ text }) => text.trimEnd()),
  }))
  .filter(({ commands }) => commands.length > 0)

test.each(sections)('the commands under $heading in $page print its sample output', async ({ commands, samples }) => {
  const cwd = createTempDir()
  let output = ''
  for (const args of commands) {
    // "lab predict" reads stdin, which is only closed in a child process.
    const { code, stdout, stderr } = await (args.includes('predict') ? peerlab : call)(args, { cwd })
    expect(code, `${args.join(' ')}\n${stderr}`).toBe(0)
    output += stdout
  }
  for (const sample of samples) expect(output).toContain(sample)
})

test('the guide gives the times of the chapters and the labs that it links to', () => {
  const links = readFileSync(join(projectRoot, guide), 'utf8').matchAll(
    /\(\.\.\/(\w+)\/([\w-]+)\/\w+\.md\), (\d+) min/g,
  )
  const listed = Array.from(links, ([, dir, id, minutes]) => ({ dir, id, minutes: Number(minutes) }))
  expect(listed).toHaveLength(12)
  expect(listed).toEqual(
    listed.map(({ dir, id }) => ({ dir, id, minutes: (dir === 'labs' ? findManifest(id) : readChapter(id)).minutes })),
  )
})

/** Returns a known-wrong solution's failure, as `lab watch` draws it and as `lab check` prints it. */
async function failureOf(lab: string, name: string): Promise<string> {
  const mistake = (await mistakesOf(lab)).find((each) => each.name === name)!
  const patched = patchedSolution(lab, findManifest(lab).files, mistake, 'mistakes.ts')
  const sources = Object.fromEntries([...patched].map(([file, { text }]) => [file, text]))
  const finding = (await findFailure(lab, mistake.task, sources))!
  const out = new Output(Object.assign(new Writable(), { isTTY: true, columns: 80, hasColors: () => false }), false)
  const { diagram } = finding
  const drawn = [...sentenceLines(finding, out), ...explanationLines(diagram, out), '', ...figureLines(diagram, out)]
  return stripVTControlCharacters(
    [...drawn, explain(finding, lab, false, mistake.task).replaceAll(/^/gm, '  ')].join('\n'),
  )
}

test('the failed checks in the student guide are those of known-wrong solutions', async () => {
  const failures = [
    await failureOf('03-gossip', 'sends-back-to-the-sender'),
    await failureOf('01-download', 'waits-for-ever'),
    await failureOf('01-download', 'asks-the-dead-again'),
  ].join('\n')
  const samples = blocksIn(guide, 'text').filter(({ heading }) => heading === 'Read a failed check')
  expect(samples).not.toEqual([])
  for (const { text } of samples) expect(failures).toContain(text.trimEnd())
})

test("the student guide's own test passes with the solution", () => {
  const scope = {
    simulate,
    Gossip,
    expect,
    test: (_: string, body: () => void) => body(),
    options: { fanout: 2, ttl: 8, repairInterval: 0, repairRounds: 0 },
  }
  expect.assertions(1)
  compileFunction(blockUnder(guide, 'Test with Vitest', 'ts'), Object.keys(scope))(...Object.values(scope))
})
