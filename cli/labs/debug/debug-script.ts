import { SourceMap } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { bundleScript } from '../../../compiler/labs/bundle.ts'
import { readLabText } from '../../../compiler/labs/lab-file.ts'
import { isLibrarySource, toInlineComment, withRealPaths } from '../../grading/lab/real-paths.ts'

export interface DebugScript {
  /** The name that debuggers show for the bundle. There's no such file. */
  readonly url: string
  /** Evaluates to a function that returns a fresh copy of the lab's exports each time it's called. */
  readonly code: string
  /** The zero-based line of the student's first statement. */
  readonly firstLine: number
}

/** A debugger sets its breakpoints after it has read the source map, and doesn't tell us when it's done. */
export const breakpointDelayMs = 750

/**
 * Bundles a lab for a debugger. Each node needs its own module variables, as in the grader, so we wrap the bundle in a
 * function. All nodes then share one script, and one set of breakpoints.
 */
export async function buildDebugScript(dir: string, file: string): Promise<DebugScript> {
  const { code, map } = await bundleScript(dir, file)
  const { sources, ...rest } = withRealPaths(map, dir)
  const debugMap = {
    ...rest,
    sources,
    // Chrome DevTools can't read files from disk.
    sourcesContent: sources.map((source) => readSource(source!)),
    ignoreList: map.sources.flatMap((source, index) => (isLibrarySource(source!) ? [index] : [])),
    // The wrapper adds one line.
    mappings: `;${map.mappings}`,
  }
  const lookup = new SourceMap(map)
  const firstLine = code.split('\n').findIndex((text, line) => {
    const entry = lookup.findEntry(line, text.length)
    return 'originalSource' in entry && entry.generatedLine === line && !isLibrarySource(entry.originalSource)
  })
  return {
    url: pathToFileURL(join(dir, 'peerlab-bundle.js')).href,
    code: `(function loadLab() {\n${code}\nreturn lab })\n${toInlineComment(debugMap)}`,
    firstLine: firstLine + 1,
  }
}

function readSource(url: string): string {
  return readLabText(fileURLToPath(url))
}
