/** Converts the designs in the `15-design` lab file into runs for the player. */
import { findScenario, type RunSpec } from '@peerlab/engine'
import { publicDraw, type CallReply } from '@peerlab/engine/judging'
import type { BeatValues } from '@peerlab/ui/player'
import { briefs, type Brief } from '../../../labs/15-design/contract/briefs.ts'
import { designedRun, NoDesign, startOf } from '../../../labs/15-design/contract/grade-design.ts'
import { runKey, type Beat, type ResultColumn } from '../../../recording/beats.ts'
import { countUpTo } from '../../../recording/recording.ts'

export interface Design {
  /** The run to show. Falls back to the brief's starting run if there's no valid design. */
  readonly spec: RunSpec
  /** Why the design couldn't be used, or an empty string if the student hasn't chosen a design yet. */
  readonly problem?: string
}

/** The seed of the first public test. */
const seedOf = ({ id }: Brief): number => publicDraw.seed(id)

export const startingRun = (brief: Brief): RunSpec => startOf(brief, seedOf(brief))

/** @param reply the result of calling the lab file's `design` function for this brief */
export function designFrom(brief: Brief, reply: CallReply): Design {
  const spec = startingRun(brief)
  if (reply.ok && reply.value === '') return { spec, problem: '' }
  try {
    return { spec: designedRun(brief, seedOf(brief), { call: () => reply }) }
  } catch (error) {
    if (!(error instanceof NoDesign)) throw error
    return { spec, problem: `Invalid design for ${brief.id}: ${error.message}` }
  }
}

/** Finds the brief that best matches a run. The match may be inexact, because viewers can change parameters. */
export function briefOf({ scenario, parameters = {} }: RunSpec): Brief {
  const matchScore = (brief: Brief): number =>
    brief.scenario === scenario
      ? Object.entries(brief.given).filter(([name, value]) => parameters[name] === value).length
      : -1
  return briefs.reduce((best, each) => (matchScore(each) > matchScore(best) ? each : best))
}

interface BriefDisplay {
  readonly goal: string
  /** The value that measures each of the brief's bounds, in their order. */
  readonly results: readonly ResultColumn[]
  /** A design that spares no expense, and so exceeds a limit. It's safe to show, because it isn't the answer. */
  readonly bruteForce: { readonly label: string; readonly set: NonNullable<Beat['set']> }
  readonly controls: readonly string[]
  readonly view?: string
}

const share = (value: string, label: string): ResultColumn => ({ value, label, unit: 'share' })
const perDelivery: ResultColumn = { value: 'perDelivery', label: 'packets per delivery' }

export const displayByBrief: { readonly [brief: string]: BriefDisplay } = {
  valley: {
    goal: 'Chat in a flooded valley',
    results: [share('missed', 'messages missed'), perDelivery],
    bruteForce: { label: 'Flood every link', set: { style: 'flood', degree: 12 } },
    controls: ['style', 'fanout'],
    view: 'phones',
  },
  lobby: {
    goal: 'A game whose host may leave',
    results: [share('unplayed', 'of the match lost'), { value: 'packets' }],
    bruteForce: { label: 'Share the state at every step', set: { patience: 1000, stateInterval: 250 } },
    controls: ['patience', 'stateInterval'],
  },
  prices: {
    goal: 'A price feed for an exchange',
    results: [{ value: 'time100', label: 'for the last price', unit: 'ms', missing: 'never' }, perDelivery],
    bruteForce: { label: 'Flood a full mesh', set: { topology: 'complete', style: 'flood' } },
    controls: ['topology', 'style'],
    view: 'hops',
  },
  cameras: {
    goal: 'An update for every camera',
    results: [
      { value: 'seconds', label: 'to update all', unit: 's', missing: 'never' },
      share('fromServer', 'from the server'),
    ],
    bruteForce: { label: 'Serve every camera', set: { way: 'server' } },
    controls: ['way'],
  },
  archive: {
    goal: 'A lasting archive',
    results: [share('lost', 'documents lost'), { value: 'messages' }],
    bruteForce: { label: 'Repair constantly', set: { copies: 8, repairInterval: 10_000 } },
    controls: ['copies', 'repairInterval'],
  },
  votes: {
    goal: 'A cooperative’s election',
    results: [{ value: 'vanished', label: 'votes lost' }, share('disagreeing', 'disagree'), { value: 'messages' }],
    bruteForce: { label: 'Sync constantly', set: { records: 'register', beat: 250 } },
    controls: ['records', 'beat'],
  },
}

export const values: BeatValues = {
  // The scenario's own metric covers only the latest message. Neither the publisher nor the crashed phone receives one.
  missed(run) {
    const { log, size } = run.recording.data
    const published = log.kind.filter((kind, i) => kind === 'command' && log.time[i]! <= run.time).length
    const delivered = Math.round(run.metric('messages') / run.metric('perDelivery')) || 0
    return 1 - delivered / (published * (size - 2))
  },
  unplayed: (run) => 1 - run.metric('played'),
  disagreeing: (run) => 1 - run.metric('together'),
  seconds: (run) => run.metric('time') / 1000,
  packets: ({ recording, time }) => countUpTo(recording.data.packets.sent, time),
}

/** Returns a brief's results with its limits, which it gives in percent for shares. */
export function resultsOf({ id, bounds }: Brief): ResultColumn[] {
  return displayByBrief[id]!.results.map((column, i) => ({
    ...column,
    limit: bounds[i]!.most / (column.unit === 'share' ? 100 : 1),
  }))
}

/** Plays a design, and then the brute-force one beside it. */
export function beatsOf(brief: Brief, design: RunSpec): Beat[] {
  const { goal, bruteForce } = displayByBrief[brief.id]!
  const { parameters } = findScenario(brief.scenario)
  const defaults = Object.fromEntries(brief.free.map((name) => [name, parameters[name]!.default]))
  return [
    {
      label: runKey(design) === runKey(startingRun(brief)) ? 'Default settings' : 'Your design',
      caption: `**${goal}.** Each bar has to stay left of its limit.`,
    },
    {
      label: bruteForce.label,
      set: { ...defaults, ...bruteForce.set },
      caption: `**${goal}.** Brute force isn’t the answer, because it [exceeds a limit](bad).`,
    },
  ]
}
