import { randomInt } from 'node:crypto'
import {
  fromLink,
  isLink,
  maxMillis,
  readLink,
  scenarios,
  UnknownParameter,
  UnknownScenario,
  type RunSpec,
} from '@peerlab/engine'
import { WrongUse } from '../../shared/failure.ts'
import { scenarioNamed } from '../scenarios/find-scenario.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { readSettings } from './read-settings.ts'

export interface SpecRequest {
  /** A scenario's id or a link. */
  readonly what: string | undefined
  /** What stands behind it. There should be nothing. */
  readonly excess: readonly string[]
  readonly seed?: string
  readonly set?: readonly string[]
  readonly lab?: string
}

/** A run without a seed gets one below this: short enough to be typed again. */
const pickedSeeds = 10_000

/** What is to be run, from the command line. */
export function readSpec({ what, excess, seed, set = [], lab }: SpecRequest): RunSpec {
  if (what === undefined) {
    throw new WrongUse(
      'Name the scenario to run, for example: npx peerlab run gossip --seed 7',
      'See all scenarios with: npx peerlab scenarios',
    )
  }
  refuseExcess(excess)
  return isLink(what) ? readRun(what, { seed, set, lab }) : readScenario(what, { seed, set, lab })
}

/** The moment that a link points to, in ms. */
export function readMoment(what: string | undefined): number | undefined {
  return what !== undefined && isLink(what) ? readLink(what).playhead : undefined
}

/** A virtual time in ms, or nothing for no bound. */
export function readUntil(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  const until = text.trim() === '' ? NaN : Number(text)
  if (until >= 0 && until <= maxMillis) return until
  throw new WrongUse(
    `--until cannot be "${text}".`,
    `It must be a number of milliseconds from 0 to ${maxMillis}, for example: --until 500`,
  )
}

interface Given {
  readonly seed: string | undefined
  readonly set: readonly string[]
  readonly lab: string | undefined
}

function readScenario(id: string, { seed, set, lab }: Given): RunSpec {
  const scenario = scenarioNamed(id)
  const parameters = readSettings(scenario, set)
  return {
    scenario: id,
    seed: seed === undefined ? randomInt(pickedSeeds) : readSeed(seed),
    parameters,
    ...(lab === undefined ? {} : { lab }),
  }
}

/** A link is one certain run. Beside it a seed or a setting would make another one, so they are refused. */
function readRun(link: string, { seed, set, lab }: Given): RunSpec {
  const [refused] = [...(seed === undefined ? [] : ['--seed']), ...(set.length === 0 ? [] : ['--set'])]
  if (refused !== undefined) {
    throw new WrongUse(
      `A link carries its own seed and parameters, so ${refused} cannot be used with it.`,
      `Remove ${refused}, or change the link.`,
    )
  }
  const spec = parse(link)
  if (lab === undefined || lab === spec.lab) return spec
  if (spec.lab === undefined) return { ...spec, lab }
  throw new WrongUse(`The link is for lab ${spec.lab}, not ${lab}.`, 'Remove --lab.')
}

function parse(link: string): RunSpec {
  try {
    return fromLink(link)
  } catch (cause) {
    if (cause instanceof UnknownScenario) scenarioNamed(cause.scenario) // throws with a guess
    if (cause instanceof UnknownParameter) throw unknownInLink(cause)
    const message = cause instanceof Error ? cause.message : String(cause)
    throw new WrongUse(
      `The link cannot be read: ${message}.`,
      'Copy the whole link, and put it in quotes: & and ? have a special meaning in the terminal',
      cause,
    )
  }
}

function unknownInLink(cause: UnknownParameter): WrongUse {
  const { parameter, known } = cause
  return new WrongUse(
    `The link has a parameter "${parameter}".${didYouMean(parameter, known)}`,
    'The scenario has no parameter of this name: the link is from another version, or was changed.',
    cause,
  )
}

function readSeed(text: string): number {
  const seed = /^\d+$/.test(text.trim()) ? Number(text) : NaN
  if (Number.isSafeInteger(seed)) return seed
  throw new WrongUse(
    `--seed cannot be "${text}".`,
    `It must be a whole number from 0 to ${Number.MAX_SAFE_INTEGER}, for example: --seed 7`,
  )
}

function refuseExcess(excess: readonly string[]): void {
  const [first] = excess
  if (first === undefined) return
  throw new WrongUse(`"${first}" is one word too many.`, insteadOf(first))
}

function insteadOf(word: string): string {
  if (word.includes('=')) return `Write --set in front of each setting: --set ${word}`
  if (scenarios.some(({ id }) => id === word)) return 'Run one scenario at a time.'
  return 'See its options with: npx peerlab run --help'
}
