/** Reads the scoring parameters, with the defaults and validation rules of the libraries. */
import type { ScoreThresholds, TopicScoring } from '@peerlab/engine/protocols'
import type { ScoreSetup } from '@peerlab/engine/scenarios'
import { defaultPeerScoreParams, defaultPeerScoreThresholds, defaultTopicScoreParams } from './js-defaults.ts'
import type { Remark } from './remark.ts'
import { entriesOf, Section, type DecayClock } from './section.ts'

export type Library = 'go' | 'rust' | 'js'

interface ScoreSettings extends Pick<ScoreSetup, 'scoring' | 'applicationScore'> {
  /** The topics that each entry of `scoring.topics` stands for. An entry with a count has several. */
  readonly topicsByEntry: ReadonlyMap<string, readonly string[]>
  readonly colocationWeight: number
  readonly ignored: readonly string[]
  readonly notes: readonly Remark[]
}

const maxTopicCount = 1024

/** Real fields that have no effect on our model. We accept them so that users can paste a whole struct. */
const unmodeledFields = {
  go: ['seenMsgTTL'],
  rust: ['slowPeerWeight', 'slowPeerThreshold', 'slowPeerDecay'],
  js: [],
}
/** These have no effect either, because simulated peers never share an IP address or disconnect. */
const unusedFields = [
  'IPColocationFactorWeight',
  'IPColocationFactorThreshold',
  'IPColocationFactorWhitelist',
  'retainScore',
]
const fraction = 'greater than 0 and less than 1'
const isFraction = (value: number): boolean => value > 0 && value < 1

export function readScoring(root: Section, library: Library): ScoreSettings {
  const defaults = { ...defaultPeerScoreParams, ...(library === 'rust' && { topicScoreCap: 3600 }) }
  const section = new Section('scoreParams', root.get('scoreParams'), [
    ...Object.keys(defaults),
    'topics',
    'appSpecificScore',
    'IPColocationFactorWhitelist',
    ...validationFlags(library),
    ...unmodeledFields[library],
  ])
  const { decayInterval, decayToZero } = defaultsFor(library, defaults)
  const clock = section.numbers({ decayInterval, decayToZero })
  section.check('decayInterval', clock.decayInterval >= 1000, 'at least one second, such as "12s"')
  section.check('decayToZero', isFraction(clock.decayToZero), fraction)
  const values = section.numbers(defaultsFor(library, defaults), clock)
  for (const name of ['topicScoreCap', 'behaviourPenaltyThreshold'] as const)
    section.check(name, values[name] >= 0, 'at least 0')
  for (const name of ['IPColocationFactorWeight', 'behaviourPenaltyWeight'] as const)
    section.check(name, values[name] <= 0, 'negative, or 0 to turn the term off')
  const { appSpecificWeight, IPColocationFactorWeight, IPColocationFactorThreshold, ...modeled } = values
  section.check(
    'IPColocationFactorThreshold',
    IPColocationFactorWeight === 0 || IPColocationFactorThreshold >= 1,
    'at least 1',
  )
  section.check(
    'IPColocationFactorThreshold',
    library !== 'go' || Number.isInteger(IPColocationFactorThreshold),
    'an integer',
  )
  section.check(
    'behaviourPenaltyDecay',
    values.behaviourPenaltyWeight === 0 || isFraction(values.behaviourPenaltyDecay),
    fraction,
  )
  const topicFields = [...Object.keys(defaultTopicScoreParams), 'count', ...validationFlags(library)]
  const topics = entriesOf('scoreParams.topics', section.get('topics')).map(([name, fields]) => ({
    name,
    entry: new Section(`scoreParams.topics.${name}`, fields, topicFields),
  }))
  const thresholds = new Section('scoreThresholds', root.get('scoreThresholds'), [
    ...Object.keys(defaultPeerScoreThresholds),
    ...validationFlags(library),
  ])
  const scoring = {
    ...modeled,
    thresholds: readThresholds(thresholds, library),
    topics: Object.fromEntries(topics.map(({ name, entry }) => [name, readTopic(entry, library, clock)])),
    applicationWeight: appSpecificWeight,
    ipColocationWeight: 0,
    ipColocationThreshold: 1,
    keepsDeficitAfterPrune: library === 'go',
  }
  const applicationScore = (section.get('appSpecificScore') ?? 0) as number
  section.check(
    'appSpecificScore',
    Number.isFinite(applicationScore) && applicationScore >= 0,
    'the number that your application gives an honest peer, and at least 0',
  )
  section.check(
    'appSpecificWeight',
    applicationScore === 0 || appSpecificWeight > 0,
    'positive for appSpecificScore to count',
  )
  const ignored = [
    ...section.present([...unusedFields, ...unmodeledFields[library]]),
    ...thresholds.present(['acceptPXThreshold']),
  ]
  return {
    scoring,
    ...(applicationScore > 0 && { applicationScore }),
    topicsByEntry: new Map(topics.map(({ name, entry }) => [name, readTopicNames(entry, name)])),
    colocationWeight: IPColocationFactorWeight,
    ignored,
    notes: topics.flatMap(({ entry }) =>
      entry.noteIfShorter('meshMessageDeliveriesWindow', defaultTopicScoreParams.meshMessageDeliveriesWindow),
    ),
  }
}

function readTopicNames(section: Section, name: string): string[] {
  if (section.get('count') === undefined) return [name]
  const { count } = section.numbers({ count: 1 })
  const isValid = Number.isInteger(count) && count >= 1 && count <= maxTopicCount
  section.check('count', isValid, `a whole number from 1 to ${maxTopicCount}`)
  return Array.from({ length: count }, (_, index) => `${name}_${index}`)
}

function readThresholds(section: Section, library: Library): ScoreThresholds {
  const values = section.numbers(defaultsFor(library, defaultPeerScoreThresholds))
  const { gossipThreshold: gossip, publishThreshold: publish, graylistThreshold: graylist } = values
  const { acceptPXThreshold: acceptPx, opportunisticGraftThreshold: opportunisticGraft } = values
  section.check('gossipThreshold', gossip <= 0, 'at most 0')
  section.check('publishThreshold', publish <= gossip, `at most gossipThreshold (${gossip})`)
  section.check('graylistThreshold', graylist <= publish, `at most publishThreshold (${publish})`)
  section.check('acceptPXThreshold', acceptPx >= 0, 'at least 0')
  section.check('opportunisticGraftThreshold', opportunisticGraft >= 0, 'at least 0')
  return { gossip, publish, graylist, acceptPx, opportunisticGraft }
}

function readTopic(section: Section, library: Library, clock: DecayClock): TopicScoring {
  const values = section.numbers(defaultsFor(library, defaultTopicScoreParams), clock)
  // With this flag, Go accepts a term whose fields are all unset.
  const isSkipped = (term: string): boolean =>
    section.get('skipAtomicValidation') === true &&
    Object.entries(values).every(([name, value]) => !name.startsWith(term) || value === 0)
  if (isSkipped('timeInMesh')) values.timeInMeshQuantum = 1000
  section.check('timeInMeshQuantum', values.timeInMeshQuantum > 0, 'a positive duration, such as "1s"')
  for (const term of ['topic', 'timeInMesh', 'firstMessageDeliveries'] as const)
    section.check(`${term}Weight`, values[`${term}Weight`] >= 0, 'at least 0')
  for (const term of ['meshMessageDeliveries', 'meshFailurePenalty', 'invalidMessageDeliveries'] as const)
    section.check(`${term}Weight`, values[`${term}Weight`] <= 0, 'negative, or 0 to turn the term off')
  for (const term of ['timeInMesh', 'firstMessageDeliveries', 'meshMessageDeliveries'] as const)
    section.check(`${term}Cap`, values[`${term}Weight`] === 0 || values[`${term}Cap`] > 0, 'positive')
  for (const term of ['firstMessageDeliveries', 'meshMessageDeliveries', 'meshFailurePenalty'] as const)
    section.check(`${term}Decay`, values[`${term}Weight`] === 0 || isFraction(values[`${term}Decay`]), fraction)
  if (!isSkipped('invalidMessageDeliveries'))
    section.check('invalidMessageDeliveriesDecay', isFraction(values.invalidMessageDeliveriesDecay), fraction)
  if (values.meshMessageDeliveriesWeight !== 0) {
    section.check('meshMessageDeliveriesThreshold', values.meshMessageDeliveriesThreshold > 0, 'positive')
    section.check(
      'meshMessageDeliveriesActivation',
      values.meshMessageDeliveriesActivation >= 1000,
      'at least one second, such as "60s"',
    )
  }
  return values
}

function validationFlags(library: Library): string[] {
  return library === 'go' ? ['skipAtomicValidation'] : []
}

/** Go has no defaults, so an omitted field is 0. */
function defaultsFor<Fields extends object>(library: Library, defaults: Fields): Fields {
  return library === 'go' ? (Object.fromEntries(Object.keys(defaults).map((name) => [name, 0])) as Fields) : defaults
}
