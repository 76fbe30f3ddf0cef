import { neverReported, nodeAt } from '@peerlab/engine/judging'
import { isMalicious } from './heartbeat-attack.ts'

export const suspectsNoHonestPeer = neverReported(
  'an honest peer is never suspected',
  'silent',
  ({ detail }, evidence) => !isMalicious(nodeAt(evidence, detail['peer'])),
)
