/** The trace reader that both `peerlab trace` and the playground use. */
import { groupBy } from '@peerlab/engine'
import { isUnmarkedUtf16 } from '../../shared/decode-text.ts'
import { sniff } from './byte-sink.ts'
import { decompress, type ZstdDecompressor } from './decompress.ts'
import { EventLog } from './event-log.ts'
import { jsonEvents } from './json-events.ts'
import { isProtobufTrace, ProtobufEvents } from './protobuf-events.ts'
import { countOf, TraceProblem, type PubsubTrace } from './pubsub-trace.ts'

export interface TraceFile {
  /** Identifies the file in messages. */
  readonly name: string
  /** Opens the file. A chunk only has to stay valid until the next one is requested. */
  chunks(): AsyncIterable<Uint8Array> | Iterable<Uint8Array>
}

export interface ReadOptions {
  /** The zstd decompressor. If it's omitted, zstd files are skipped with a remark. */
  readonly zstd?: ZstdDecompressor | undefined
  /**
   * Called after each chunk once at least one event has been read. From that point on, reading the trace can't fail for
   * lack of events.
   */
  readonly onProgress?: (() => void) | undefined
}

/** The number of problems to list. Any further problems are only counted. */
const maxListed = 3

/**
 * Merges the trace files of go-libp2p-pubsub nodes. Each file can be JSON or protobuf, compressed or not. Anything
 * unreadable, from one line to a whole file, is skipped and listed in the trace's remarks.
 *
 * @throws TraceProblem if none of the files contains an event
 */
export async function readPubsubTrace(files: readonly TraceFile[], options: ReadOptions = {}): Promise<PubsubTrace> {
  const log = new EventLog()
  const formats: string[] = []
  const remarks: string[] = []
  const failures: string[] = []
  for (const file of files) {
    const before = log.count
    const { format, problems } = await readFile(file, log, options)
    if (log.count > before) {
      formats.push(format)
      remarks.push(...problems.map((problem) => `Skipped part of ${file.name}, which ${problem}`))
    } else {
      const problem = problems[0] ?? 'is empty'
      failures.push(`${file.name} ${problem}`)
      remarks.push(`Skipped ${file.name}, which ${problem}`)
    }
  }
  if (log.count === 0) {
    const more = failures.length > maxListed ? [`and ${countOf(failures.length - maxListed, 'more file')}`] : []
    throw new TraceProblem(`No trace events found: ${[...failures.slice(0, maxListed), ...more].join('; ')}`)
  }
  const trace = log.finish()
  const byFormat = [...groupBy(formats, (format) => format)].map(([format, { length }]) =>
    countOf(length, `${format} file`),
  )
  const skipped = failures.length === 0 ? '' : `; skipped ${countOf(failures.length, 'file')}`
  return {
    ...trace,
    source: `Read ${countOf(log.count, 'event')} from ${new Intl.ListFormat('en-US').format(byFormat)}${skipped}`,
    // The playground shows only the first few remarks, so start with the remarks that affect how to interpret the
    // replay.
    remarks: [...trace.remarks, ...remarks],
  }
}

/** Each of the returned problems is a phrase that completes "The file …", and root causes come first. */
async function readFile(
  file: TraceFile,
  log: EventLog,
  { zstd, onProgress }: ReadOptions,
): Promise<{ readonly format: string; readonly problems: readonly string[] }> {
  const format: string[] = []
  const problems: string[] = []
  const unknownBefore = log.unknownCount
  let skippedCount = 0
  const onSkip = (problem: string): void => {
    if (++skippedCount <= maxListed) problems.push(problem)
  }
  const events = sniff((head) => {
    const isProtobuf = isProtobufTrace(head)
    if (!isProtobuf && isUnmarkedUtf16(head)) problems.push('is UTF-16 without a byte order mark (save it as UTF-8)')
    format.push(isProtobuf ? 'protobuf' : 'JSON')
    return isProtobuf ? new ProtobufEvents(log, onSkip) : jsonEvents(log, onSkip)
  })
  const sink = decompress(events, {
    zstd,
    onCompression: (name) => format.push(`${name}-compressed`),
    onProblem: (problem) => problems.unshift(problem),
  })
  try {
    for await (const chunk of file.chunks()) {
      sink.write(chunk)
      if (log.count > 0) onProgress?.()
    }
  } catch (error) {
    problems.unshift(`couldn't be read (${error instanceof Error ? error.message : String(error)})`)
  }
  sink.end()
  if (log.count > 0) onProgress?.()
  const unknownCount = log.unknownCount - unknownBefore
  if (skippedCount > maxListed) problems.push(`has ${countOf(skippedCount - maxListed, 'more unreadable event')}`)
  if (unknownCount > 0) problems.push(`has ${countOf(unknownCount, 'event')} of an unknown type`)
  return { format: format.join(' '), problems }
}
