import { challengeContract, describeTraffic, leavesMessagesAlone, sendsToKnown } from '@peerlab/engine/judging'
import { everyPeerCompletes, reportsOnlyWhatArrived, transferEvidence, type TransferEvidence } from './goal.ts'

export const contract = challengeContract<TransferEvidence>({
  lab: '01-download-challenge',
  class: 'Transfer',
  network: (seed) => ({
    scenario: 'file-distribution',
    seed,
    parameters: {
      way: 'download',
      size: 11,
      neighbors: 4,
      pieces: 32,
      pieceLength: 1,
      serverUpload: 64,
      peerUpload: 32,
      latency: 300,
      loss: 0.25,
      duration: 60_000,
      // This setting only affects the download lab's protocol, which students can use as a starting point.
      timeout: 1000,
    },
  }),
  interpret: transferEvidence,
  goal: [
    leavesMessagesAlone('the node to copy the data that it changes, as in message.data.slice()'),
    sendsToKnown,
    reportsOnlyWhatArrived,
    everyPeerCompletes,
  ],
  search: { runs: 15, safety: [sendsToKnown, reportsOnlyWhatArrived] },
  cost: {
    unit: 'seconds until the last peer finishes',
    of: ({ receipts }) => receipts.at(-1)!.time / 1000,
    explain({ receipts, sent }) {
      const secondsUntil = (share: number) => (receipts[Math.floor(share * receipts.length)]!.time / 1000).toFixed(1)
      return `the peers had 50% of the pieces after ${secondsUntil(0.5)} s and 90% after ${secondsUntil(0.9)} s; ${describeTraffic(sent)}`
    },
  },
  medals: { bronze: 40, silver: 9, gold: 3.1 },
})
