import { randomInt } from 'node:crypto'
import {
  fromLink,
  isLink,
  maxMillis,
  readLink,
  scenarios,
  UnknownParameter,
  UnknownScenario,
  type LinkNotes,
  type RunSpec,
} from '@peerlab/engine'
import { UsageError } from '../../shared/failure.ts'
import { requireScenario } from '../scenarios/find-scenario.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { readSettings } from './read-settings.ts'

export interface SpecRequest {
  /** A scenario ID or a link. */
  readonly what: string | undefined
  /** Extra positional arguments, which are a usage error. */
  readonly extraArgs: readonly string[]
  readonly seed?: string
  readonly set?: readonly string[]
  readonly lab?: string
}

/** We pick random seeds below this value so that they're easy to retype. */
const randomSeedLimit = 10_000

/** Builds a run spec from the command line. */
export function readSpec({ what, extraArgs, seed, set = [], lab }: SpecRequest): RunSpec {
  if (what === undefined) {
    throw new UsageError(
      'Missing the name of a scenario, as in: npx peerlab run gossip --seed 7',
      'To list the scenarios, run: npx peerlab scenarios',
    )
  }
  rejectExtraArguments(extraArgs)
  return isLink(what) ? specFromLink(what, { seed, set, lab }) : specFromScenario(what, { seed, set, lab })
}

/** Returns what a link says about its run, such as a timestamp or a failure. */
export function readNotes(what: string | undefined): LinkNotes {
  return what !== undefined && isLink(what) ? readLink(what) : {}
}

/** Parses --until as a simulated time in ms. Returns undefined if there's no limit. */
export function readUntil(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  const until = text.trim() === '' ? NaN : Number(text)
  if (until >= 0 && until <= maxMillis) return until
  throw new UsageError(
    `Invalid value "${text}" for --until.`,
    `Use a number of milliseconds from 0 to ${maxMillis}, such as --until 500.`,
  )
}

interface SpecOptions {
  readonly seed: string | undefined
  readonly set: readonly string[]
  readonly lab: string | undefined
}

function specFromScenario(id: string, { seed, set, lab }: SpecOptions): RunSpec {
  const scenario = requireScenario(id)
  const parameters = readSettings(scenario, set)
  return {
    scenario: id,
    seed: seed === undefined ? randomInt(randomSeedLimit) : readSeed(seed),
    parameters,
    ...(lab === undefined ? {} : { lab }),
  }
}

/** A link identifies one exact run, so we reject --seed and --set, which would change it. */
function specFromLink(link: string, { seed, set, lab }: SpecOptions): RunSpec {
  const [conflicting] = [...(seed === undefined ? [] : ['--seed']), ...(set.length === 0 ? [] : ['--set'])]
  if (conflicting !== undefined) {
    throw new UsageError(
      `You can't use ${conflicting} with a link, because a link includes its own seed and parameters.`,
      `Remove ${conflicting}, or edit the link.`,
    )
  }
  const spec = parseLink(link)
  if (lab === undefined || lab === spec.lab) return spec
  if (spec.lab === undefined) return { ...spec, lab }
  throw new UsageError(`The link is for lab ${spec.lab}, not ${lab}.`, 'Remove --lab.')
}

function parseLink(link: string): RunSpec {
  try {
    return fromLink(link)
  } catch (cause) {
    if (cause instanceof UnknownScenario) requireScenario(cause.scenario) // This throws an error with a "Did you mean" suggestion.
    if (cause instanceof UnknownParameter) throw unknownLinkParameter(cause)
    const message = cause instanceof Error ? cause.message : String(cause)
    throw new UsageError(
      `Invalid link: ${message}.`,
      'Copy the whole link and put it in quotes, because your shell treats characters such as & and ? specially.',
      cause,
    )
  }
}

function unknownLinkParameter(cause: UnknownParameter): UsageError {
  const { parameter, known } = cause
  return new UsageError(
    `Unknown parameter "${parameter}" in the link.${didYouMean(parameter, known)}`,
    'The link may have been edited, or created with a different version of Peerlab.',
    cause,
  )
}

function readSeed(text: string): number {
  const seed = /^\d+$/.test(text.trim()) ? Number(text) : NaN
  if (Number.isSafeInteger(seed)) return seed
  throw new UsageError(
    `Invalid value "${text}" for --seed.`,
    `Use an integer from 0 to ${Number.MAX_SAFE_INTEGER}, such as --seed 7.`,
  )
}

function rejectExtraArguments(extraArgs: readonly string[]): void {
  const [first] = extraArgs
  if (first === undefined) return
  throw new UsageError(`Unexpected argument "${first}".`, hintForArgument(first))
}

function hintForArgument(argument: string): string {
  if (argument.includes('=')) return `To set a parameter, use --set ${argument}.`
  if (scenarios.some(({ id }) => id === argument)) return 'You can only run one scenario at a time.'
  return 'To see the options, run: npx peerlab run --help'
}
