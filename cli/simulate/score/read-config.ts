import type { ScoreSetup } from '@peerlab/engine/scenarios'
import jsTokens from 'js-tokens'
import { existsSync } from 'node:fs'
import { decodeText } from '../../../shared/decode-text.ts'
import { fileKinds } from '../../../shared/file-limits.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import { UsageError } from '../../shared/failure.ts'
import { readInput } from '../../shared/read-input.ts'
import { parseYamlDocument } from '../../shared/yaml-limits.ts'
import { readAcceptances, type Acceptance } from './accept.ts'
import { readRouter } from './read-router.ts'
import { readScoring, type Library } from './read-scoring.ts'
import { note, type Remark } from './remark.ts'
import { entriesOf, Section } from './section.ts'
import { networkSize } from './trials.ts'

/** The last two nodes never publish, because they may be slow or malicious. */
const maxPublishers = networkSize - 2

export interface Config extends ScoreSetup {
  /** Remarks on how the file was read, such as the settings that no check uses. */
  readonly notes: readonly Remark[]
  readonly acceptances: readonly Acceptance[]
  /** The weight of P6, which `scoring` leaves out. */
  readonly colocationWeight: number
}

/** Reads a configuration file. Throws a UsageError that names the file and the first invalid field. */
export function readConfig(path: string): Config {
  const fix = 'To create one, run: npx peerlab score --example config.json'
  if (!existsSync(path)) throw new UsageError(`There's no file at ${path}.`, fix)
  const { text } = decodeText(readInput(path, fileKinds.scoreConfig, fix), path)
  try {
    return parseConfig(text)
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`${path}: ${safeLine(error.message, 400)}`, error.fix) : error
  }
}

export function parseConfig(text: string): Config {
  const root = new Section('', parseJson(text), [
    'library',
    'rates',
    'publishers',
    'router',
    'scoreParams',
    'scoreThresholds',
    'accept',
  ])
  const library = root.get('library') as Library
  root.check('library', ['go', 'rust', 'js'].includes(library), '"go", "rust", or "js"')
  for (const name of ['scoreParams', 'scoreThresholds'])
    root.check(name, root.get(name) !== undefined, "an object. Use {} for the library's defaults")
  const { topicsByEntry, ignored, notes, ...scores } = readScoring(root, library)
  const rates = Object.fromEntries(entriesOf('rates', root.get('rates'))) as ScoreSetup['rates']
  root.check(
    'rates',
    Object.keys(rates).length > 0,
    'the messages per second for each topic, such as { "blocks": 0.5 }',
  )
  for (const topic of Object.keys({ ...rates, ...scores.scoring.topics })) {
    if (Number.isFinite(rates[topic]) && rates[topic]! >= 0) continue
    throw new UsageError(
      `rates.${topic} is ${JSON.stringify(rates[topic]) ?? 'missing'}.`,
      "Give the topic's messages per second as a number, or 0 if it's idle.",
    )
  }
  const routing = readRouter(root.get('router'), library)
  const { publishers } = root.numbers({ publishers: 1 })
  root.check('publishers', Number.isSafeInteger(publishers) && publishers >= 1, 'a positive integer')
  const unused = [...ignored, ...routing.ignored]
  if (publishers > maxPublishers) unused.push(`publishers above ${maxPublishers}`)
  const allRates = expandEntries(rates, topicsByEntry)
  const topicsByName = new Map([...Object.keys(allRates).map((name) => [name, [name]] as const), ...topicsByEntry])
  return {
    ...scores,
    scoring: { ...scores.scoring, topics: expandEntries(scores.scoring.topics, topicsByEntry) },
    rates: allRates,
    router: routing.router,
    ...(root.get('publishers') !== undefined && { publishers }),
    acceptances: readAcceptances(root.get('accept'), topicsByName),
    notes: [...notes, ...routing.notes, ...describeIgnored(unused)],
  }
}

/** Returns the part of a configuration that the simulator needs, and that goes into a replay link. */
export function toSetup({
  notes: _notes,
  acceptances: _acceptances,
  colocationWeight: _weight,
  ...setup
}: Config): ScoreSetup {
  return setup
}

function describeIgnored(fields: readonly string[]): Remark[] {
  return fields.length === 0 ? [] : [note('ignored', `These settings don't affect any check: ${fields.join(', ')}.`)]
}

/** Repeats each entry's value for every topic that it stands for. */
function expandEntries<Value>(
  entries: Readonly<Record<string, Value>>,
  topicsByEntry: ReadonlyMap<string, readonly string[]>,
): Record<string, Value> {
  const expanded = new Map<string, Value>()
  for (const [entry, value] of Object.entries(entries)) {
    for (const topic of topicsByEntry.get(entry) ?? [entry]) {
      if (expanded.has(topic))
        throw new UsageError(`The topic "${topic}" is already part of an entry with a count.`, 'Remove or rename it.')
      expanded.set(topic, value)
    }
  }
  return Object.fromEntries(expanded)
}

/** Parses JSON with comments. Unlike JSON.parse, the YAML parser allows trailing commas and reports repeated keys. */
function parseJson(text: string): unknown {
  const tokens = Array.from(jsTokens(text), ({ type, value }) =>
    type.endsWith('Comment') || type === 'WhiteSpace' ? value.replace(/./g, ' ') : value,
  )
  const document = parseYamlDocument(
    tokens.join(''),
    (line, problem, fix) => new UsageError(`Line ${line}: ${problem}`, fix),
  )
  const position = document.errors[0]?.linePos?.[0]
  if (position === undefined) return document.toJS()
  throw new UsageError(
    `Invalid JSON near line ${position.line}, column ${position.col}.`,
    'Look for a missing comma, quote, or brace, or a repeated field.',
  )
}
