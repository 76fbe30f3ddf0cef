import type { SourceMapPayload } from 'node:module'
import { originalPositionFor, TraceMap, type EncodedSourceMap } from '@jridgewell/trace-mapping'

/** A place in one of the student's files. Lines and columns start at 1. */
export interface SourcePosition {
  readonly file: string
  readonly line: number
  readonly column: number
}

/** Each map is parsed once, when it's first needed. */
const parsedMaps = new WeakMap<SourceMapPayload, TraceMap>()

/** Maps a place in a lab's script to the student's file. Returns undefined for the library's code. */
export function findPosition(map: SourceMapPayload, line: number, column: number): SourcePosition | undefined {
  if (line < 1 || column < 1) return undefined
  if (!parsedMaps.has(map)) parsedMaps.set(map, new TraceMap(map as unknown as EncodedSourceMap))
  const found = originalPositionFor(parsedMaps.get(map)!, { line, column: column - 1 })
  if (found.source === null || found.source.startsWith('../')) return undefined
  return { file: found.source, line: found.line, column: found.column + 1 }
}

/**
 * Returns the student's frames in a stack trace, innermost first. It reads the formats of V8, Firefox, and Safari.
 *
 * @param scriptName What the trace calls the lab's script.
 */
export function findFrames(stack: string, map: SourceMapPayload, scriptName = 'lab.js'): SourcePosition[] {
  return stack
    .split(scriptName)
    .slice(1)
    .flatMap((rest) => {
      const [, line, column] = /^:(\d+):(\d+)/.exec(rest) ?? []
      return line === undefined ? [] : (findPosition(map, Number(line), Number(column)) ?? [])
    })
}

/** Writes frames in the format that the checks parse. */
export function formatFrames(frames: readonly SourcePosition[]): string {
  return frames.map(({ file, line, column }) => `    at ${file}:${line}:${column}`).join('\n')
}
