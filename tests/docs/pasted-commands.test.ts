/** Readers paste our commands into zsh, Bash, fish, and PowerShell, which agree on little more than words and quotes. */
import { globSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readPackagedManifests } from '../../cli/grading/lab/manifest.ts'
import { studentReadme } from '../../cli/setup/student-repo/student-files.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { topDirectories } from '../../shared/directories.ts'
import { blocksIn, codeSpansIn, parseBlocks, type Block } from './support/manual.ts'

/** The other Markdown in `labs/` may be a student's, and `tests/` has copies from earlier releases. */
const directories = topDirectories.filter((name) => name !== 'labs' && name !== 'tests')
const pages = globSync(
  ['{README,CONTRIBUTING,SECURITY}.md', 'labs/*/{README,tasks}.md', `{${directories.join(',')}}/**/*.md`],
  { cwd: projectRoot, exclude: ['**/node_modules', '**/dist', '**/target'] },
)

const command = /^(?:npm|npx|git|node) /m
const keepsRunning =
  /^(?:npm (?:start|run dev)|npx vitest(?! run)|npx peerlab (?:start|practice|node|lab (?:watch|join)))\b/
const comment = /(?:^|\s)#/
/** Rules out, among others, `&&`, globs, `$(…)`, `<placeholders>`, backslashes, commas, and `VAR=x command`. */
const unportable = /[^\w ./:=+%@~|>-]|^\w+=|^export /

const withoutQuotedText = (line: string): string => line.replaceAll(/"(?:\$HOME)?[^"$`!]*"/g, 'text')

function badLinesIn({ intro, text }: Pick<Block, 'intro' | 'text'>): string[] {
  const lines = text.trim().split('\n')
  // Even a block that names Bash gets pasted into zsh, which has no comments at the prompt.
  const forbidden = /\bin\sBash\b/i.test(intro) ? comment : unportable
  return lines.filter(
    (line, index) => forbidden.test(withoutQuotedText(line)) || (keepsRunning.test(line) && index < lines.length - 1),
  )
}

test('every shell block works as pasted, or names its shell', () => {
  const generated = parseBlocks("a class's README", studentReadme(readPackagedManifests(), []))
  const blocks = [...pages.flatMap((page) => blocksIn(page)), ...generated].filter(
    ({ language, text }) => /^(?:sh|bash|zsh|shell|console)$/.test(language) || (language === '' && command.test(text)),
  )
  expect(blocks.length).toBeGreaterThan(100)
  const found = blocks.flatMap((block) => badLinesIn(block).map((line) => `${block.page}: ${line}`))
  expect(found, 'See "Edit the manual" in CONTRIBUTING.md').toEqual([])
})

test("every npm or npx command in a sentence or a table works as pasted, including the help's examples", () => {
  const found = pages.flatMap((page) =>
    codeSpansIn(page)
      .filter((code) => /^np[mx] /.test(code))
      // A sentence can describe a command's syntax with placeholders.
      .filter((code) => unportable.test(withoutQuotedText(code).replaceAll(/<[\w -]+>/g, 'value')))
      .map((code) => `${page}: ${code}`),
  )
  expect(found, 'See "Edit the manual" in CONTRIBUTING.md').toEqual([])
})
