import { parseConfig, type Config } from '../../../../cli/simulate/score/read-config.ts'

/** Close to Lighthouse's block topic, whose P3 is too mild to prune anyone. */
export const mildTopic = {
  timeInMeshWeight: 1 / 30,
  timeInMeshQuantum: '12s',
  timeInMeshCap: 300,
  meshMessageDeliveriesWeight: -0.5,
  meshMessageDeliveriesThreshold: 0.685,
  meshMessageDeliveriesDecay: '32m',
  meshMessageDeliveriesWindow: '2s',
  meshMessageDeliveriesActivation: '384s',
  invalidMessageDeliveriesWeight: -215,
}

export function configWith({ topic = {}, params = {}, ...root }: Record<string, unknown> = {}): Config {
  const topics = { blocks: { ...mildTopic, ...topic } }
  return parseConfig(
    JSON.stringify({
      library: 'rust',
      rates: { blocks: 1 / 12 },
      scoreThresholds: { gossipThreshold: -4000, publishThreshold: -8000, graylistThreshold: -16_000 },
      scoreParams: { decayInterval: '12s', decayToZero: 0.01, behaviourPenaltyThreshold: 6, topics, ...params },
      ...root,
    }),
  )
}
