import { defineScenario } from '../../../framework/define-scenario.ts'
import { parameters } from './parameters.ts'
import { slotWorld } from './world.ts'

/**
 * One Ethereum slot, in which every node has one validator. An attestation counts as missed unless it votes for the
 * new block and reaches the next proposer in an aggregate. On mainnet, a timely vote for the previous block loses only
 * the head reward.
 *
 * The deadlines, message sizes, and GossipSub parameters are mainnet's under Fulu, and home bandwidth is the
 * recommendation for attesters in EIP-7870. The numbers of nodes, subnets, and validators are scaled down (see
 * network.ts), so blocks take fewer hops and attestations use far less bandwidth. Discovery runs at the start of the
 * slot instead of well before it, which is why the block can't be published in the first 1.5 seconds. There's no
 * packet loss, and we assume that connections are warm, because mainnet's are long-lived and busy.
 */
export const ethereumSlot = defineScenario({
  id: 'ethereum-slot',
  title: 'An Ethereum slot',
  summary: "A block and its blobs race the Fulu fork's four-second attestation deadline. Who misses it?",
  parameters,
  states: [
    { id: 'waiting', label: 'no block yet', tone: 'idle' },
    { id: 'has-block', label: 'has the block', tone: 'second' },
    { id: 'attested', label: 'voted for the block', tone: 'good' },
    { id: 'missed', label: 'missed the deadline', tone: 'bad' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'missed', unit: 'share', of: 'attestations', label: 'missed attestations' },
    { name: 'missedAtHome', unit: 'share', of: 'attestations', label: 'missed by home stakers' },
    { name: 'time50', unit: 'ms', label: 'block reaches 50% in' },
    { name: 'time95', unit: 'ms', label: 'block reaches 95% in' },
    { name: 'duplicates', unit: 'copies', label: 'duplicate blocks per node' },
    { name: 'traffic', unit: 'MB', label: 'MB sent per node' },
    { name: 'homeQueue', unit: 'MB', label: 'longest home send queue' },
    { name: 'skipped', unit: 'messages', label: 'sends saved by IDONTWANT' },
  ],
  presentation: {
    costs: ['time95', 'duplicates', 'traffic'],
    controls: ['blockSize', 'homeStakers'],
    messages: [
      { type: 'publish', label: 'block, columns, or votes', tone: 'good' },
      { type: 'idontwant', label: 'IDONTWANT', tone: 'second' },
      { type: 'ihave', label: 'IHAVE', tone: 'idle' },
      { type: 'iwant', label: 'IWANT', tone: 'special' },
    ],
    marks: [
      { report: 'duplicate', label: 'duplicate', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: slotWorld,
})
