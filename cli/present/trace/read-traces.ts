import { createReadStream, globSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { zstdDecompressSync } from 'node:zlib'
import { entriesIn } from '../../../shared/list-files.ts'
import { TraceProblem, type PubsubTrace } from '../../../recording/traces/pubsub-trace.ts'
import { readPubsubTrace } from '../../../recording/traces/read-pubsub-trace.ts'
import { generatedFile } from '../../../shared/file-limits.ts'
import { checkFile } from '../../../shared/read-text.ts'
import { UsageError } from '../../shared/failure.ts'

/** A chunk takes only a few milliseconds to parse, so the server for --open stays responsive. */
const chunkLength = 1 << 20

/**
 * Reads trace files and merges them. A path can also be a directory, or a glob pattern that the shell didn't expand.
 *
 * @param onProgress called repeatedly as soon as it's certain that the files contain a trace
 */
export async function readTraces(paths: readonly string[], onProgress?: () => void): Promise<PubsubTrace> {
  const unique = new Map(paths.flatMap(expand).map((path) => [resolve(path), path]))
  for (const path of unique.values()) checkFile(path, generatedFile)
  const files = [...unique.values()].map((name) => ({
    name,
    chunks: () => createReadStream(name, { highWaterMark: chunkLength }),
  }))
  try {
    return await readPubsubTrace(files, { zstd: zstdDecompressSync, onProgress })
  } catch (error) {
    if (!(error instanceof TraceProblem)) throw error
    throw new UsageError(
      `${error.message}.`,
      "Use files from go-libp2p-pubsub's JSONTracer (one JSON object per line), its PBTracer, or traced.",
    )
  }
}

function expand(path: string): readonly string[] {
  const isLiteral = statSync(path, { throwIfNoEntry: false }) !== undefined
  const files = (isLiteral ? [path] : globSync(path).sort()).flatMap(filesUnder)
  if (files.length > 0) return files
  throw new UsageError(`No files found at ${path}.`, 'Check the path to the trace files that your nodes wrote.')
}

/** Skips hidden files, as a shell's `*` does, and doesn't follow links to directories, which could form a cycle. */
function filesUnder(path: string): readonly string[] {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) return [path]
  return entriesIn(path)
    .filter(({ name }) => !name.startsWith('.'))
    .flatMap((entry) => (entry.isDirectory() ? filesUnder(join(path, entry.name)) : join(path, entry.name)))
    .sort()
}
