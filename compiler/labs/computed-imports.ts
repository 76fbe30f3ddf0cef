import type { BuildFailure, BuildOptions, BuildResult, Message, PartialMessage } from 'esbuild'
import { computedPathProblem } from './source-rules.ts'

const diagnostics = { 'unsupported-require-call': 'error', 'unsupported-dynamic-import': 'error' } as const

/** Every place where a string's value could start with a dot, escaped or not. It also matches outside of strings. */
const beforeLeadingDot = /(?<=['"`}\n\r\u2028\u2029])(?=\\?\.|\\(?:x2e|u002e|u\{0*2e\}|0?56))/gi

/** A vertical tab is white space, so it changes nothing outside a string. */
const padding = '\v'

/**
 * Returns an error for each `require()` or `import()` of a computed path.
 *
 * If such a path starts with `./` or `../`, esbuild expands it as a glob and searches the disk, without asking a plugin
 * (https://esbuild.github.io/api/#glob). It reports any other computed path. So we bundle a copy of the file in which no
 * string starts with a dot, and leave it to esbuild to recognize every way of writing the call. Code that sets out to
 * tell the copy from the original can still get past this, and make either build search the disk, so the bundler also
 * checks its inputs. SECURITY.md says what such code can learn.
 *
 * @param build Adds the real build's options, so that both parse the file in the same way.
 */
export async function findComputedImports(
  name: string,
  text: string,
  build: (options: BuildOptions) => Promise<BuildResult>,
): Promise<PartialMessage[]> {
  // Without a `resolveDir`, esbuild doesn't resolve a literal path. It still expands a glob, from the working directory.
  const stdin = { contents: text.replace(beforeLeadingDot, padding), sourcefile: name, loader: 'default' } as const
  const { errors } = await build({ stdin, sourcemap: false, logOverride: diagnostics }).catch(
    (error: BuildFailure) => error,
  )
  return errors.filter(isComputedPath).map(({ location }) => {
    const { line, column, lineText } = location!
    const unpadded = { lineText: unpad(lineText), column: unpad(lineText.slice(0, column)).length }
    return { text: computedPathProblem, location: { file: name, line, ...unpadded } }
  })
}

/** esbuild adds a note if the problem is the number of arguments. That call only fails if it runs. */
function isComputedPath({ id, notes }: Message): boolean {
  return id in diagnostics && notes.length === 0
}

function unpad(text: string): string {
  return text.replaceAll(padding, '')
}
