/** Reads the files, commands, and expected output of a tutorial from its Markdown. */

export type TutorialStep =
  | { readonly path: string; readonly text: string }
  | { readonly commands: readonly TutorialCommand[]; readonly output: readonly string[] }

export interface TutorialCommand {
  readonly line: string
  readonly exitCode: number
}

/**
 * A block after "Create `path`:" is a file, and an `sh` block has one command per line. A `text` block lists lines
 * that the commands before it must print. A block after "The last command exits with 1:" ends with a failing command.
 */
export function tutorialSteps(markdown: string): TutorialStep[] {
  const blocks = [...markdown.matchAll(/(?:(?:Create `([^`]+)`|exits with (\d)):\n\n)?^```(\w+)\n([^]*?)^```$/gm)]
  return blocks.flatMap(([, path, lastExitCode = '0', language, text = ''], i): TutorialStep[] => {
    if (path !== undefined) return [{ path, text }]
    if (language === 'text') return []
    if (language !== 'sh') throw new Error(`this block is neither a file nor a command:\n${text}`)
    const [, , , nextLanguage, output = ''] = blocks[i + 1] ?? []
    const commands = linesOf(text).map((line, index, lines) => ({
      line,
      exitCode: index === lines.length - 1 ? Number(lastExitCode) : 0,
    }))
    return [{ commands, output: nextLanguage === 'text' ? linesOf(output) : [] }]
  })
}

const linesOf = (text: string): string[] => text.trimEnd().split('\n')
