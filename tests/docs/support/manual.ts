/** Extracts the examples from the README, the handwritten pages of the manual, and the labs' READMEs. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { namesIn } from '../../../shared/list-files.ts'
import { projectRoot } from '../../../cli/shared/project.ts'

export interface Block {
  readonly page: string
  /** The nearest heading above the block. */
  readonly heading: string
  /** The paragraph before the block. */
  readonly intro: string
  readonly language: string
  readonly text: string
}

const generatedPages = new Set(['cli-reference.md', 'scenario-reference.md', 'published-results.md'])

/** Paths from the repository's root. */
export const pages: readonly string[] = [
  'README.md',
  ...namesIn(join(projectRoot, 'docs'))
    .filter((name) => name.endsWith('.md') && !generatedPages.has(name))
    .map((name) => `docs/${name}`),
  'CONTRIBUTING.md',
  'cli/simulate/README.md',
  'docs/examples/README.md',
  'docs/examples/game.md',
]

export const labReadmes: readonly string[] = globSync('labs/[0-9]*/README.md', { cwd: projectRoot }).map((file) =>
  file.replaceAll('\\', '/'),
)

const fence = /^(?<indent> *)(?<ticks>`{3,})(?<language>\w*).*\n(?<body>[^]*?)^ *\k<ticks>$/gm
const headingOrFence = new RegExp(`^#+ (?<title>.+)$|${fence.source}`, 'gm')

const readPage = (page: string): string => readFileSync(join(projectRoot, page), 'utf8')

export function blocksIn(page: string, language?: string): readonly Block[] {
  return parseBlocks(page, readPage(page)).filter((block) => language === undefined || block.language === language)
}

export function parseBlocks(page: string, markdown: string): readonly Block[] {
  const blocks: Block[] = []
  let heading = ''
  for (const { groups, index } of markdown.matchAll(headingOrFence)) {
    const { title, indent, body } = groups!
    if (title !== undefined) heading = title
    else {
      const text = body!.replaceAll(new RegExp(`^${indent}`, 'gm'), '')
      const intro = markdown.slice(0, index).trimEnd().split('\n\n').at(-1)!
      blocks.push({ page, heading, intro, language: groups!['language']!, text })
    }
  }
  return blocks
}

/** Returns the text of the first block in that language under the heading. */
export function blockUnder(page: string, heading: string, language: string): string {
  const block = blocksIn(page, language).find((each) => each.heading === heading)
  if (block === undefined) throw new Error(`${page} has no ${language} block under "${heading}".`)
  return block.text
}

export function codeSpansIn(page: string): readonly string[] {
  const prose = readPage(page).replaceAll(fence, '')
  return Array.from(prose.matchAll(/`([^`]+)`/g), ([, code]) => code!.replaceAll(/\s+/g, ' '))
}

/** Splits a shell script into commands and their words, without comments, quotes, or redirections. */
export function commandsIn(script: string): readonly (readonly string[])[] {
  const commands: string[][] = [[]]
  const tokens = script.replaceAll('\\\n', '').matchAll(/#.*|\d?>+ \S+|(\n|[|&;]+)|((?:"[^"]*"|'[^']*'|[^\s|&;])+)/g)
  for (const [, separator, word] of tokens) {
    if (separator !== undefined) commands.push([])
    if (word !== undefined) commands.at(-1)!.push(word.replaceAll(/"([^"]*)"|'([^']*)'/g, '$1$2'))
  }
  return commands.filter((words) => words.length > 0)
}

/** Returns the arguments that a command passes to the CLI, or undefined if it runs something else. */
export function peerlabArguments(words: readonly string[]): readonly string[] | undefined {
  if (words[0] === 'npm' && words[1] === 'start') return ['start', ...words.slice(words[2] === '--' ? 3 : 2)]
  const index = words.findIndex(
    (word, i) => word.endsWith('bin/peerlab.js') || (word === 'peerlab' && (i === 0 || words[i - 1] === 'npx')),
  )
  return index === -1 ? undefined : words.slice(index + 1)
}
