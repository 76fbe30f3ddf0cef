import { inject, plural, show } from '@peerlab/engine/judging'
import { quorumOf } from '@peerlab/engine/protocols'
import {
  atLeast,
  callsScene,
  crash,
  exactly,
  outOf,
  restart,
  type Actions,
  type LabPictures,
  type PictureColumn,
  type PictureRun,
} from '@peerlab/ui/pictures'
import { defineAsyncComponent } from 'vue'
import { fieldsOf } from '../../../recording/transcript.ts'

const backups = [1, 2, 3]
const client = 4
const bob = 'coin 1 to Bob'
const carol = 'coin 1 to Carol'

function formatQuorum(size: unknown): string {
  const { faults, quorum } = fieldsOf(size)
  return `f = ${show(faults)}, quorum ${show(quorum)}`
}

const vote = (time: number, to: number, type: string, request: string): Actions[number] =>
  inject(time, 0, to, { type, view: 0, sequence: 1, request })
const senders = (run: PictureRun, type: string): number =>
  backups.filter((node) => run.packets(type, node).length > 0).length
const prepared = (run: PictureRun): number => senders(run, 'prepare')
const committed = (run: PictureRun): number => senders(run, 'commit')
const executed = (run: PictureRun): number => backups.filter((node) => run.reports('executed', node).length > 0).length
const votedFor = (run: PictureRun): number =>
  new Set(run.packets('prepare', 2).map(({ message }) => message['request'])).size

const oneRequest = { interval: 60_000, timeout: 60_000, duration: 1500 }
const agreed: PictureColumn = { value: 'agreed', label: 'entries agreed' }
const describeLog = (run: PictureRun): string =>
  `the replicas [agree on ${plural(run.metric('agreed'), 'entry', 'entries')}](agreed), with [{split} in conflict](split)`

export const pictures: LabPictures = {
  '13-agreement': {
    seed: 7,
    parameters: { duration: 5500 },
    maxEvents: 5000,
    view: 'quorums',
    values: { prepared, committed, executed, votedFor },
    goals: {
      prepared: exactly(3),
      committed: exactly(2),
      executed: exactly(3),
      votedFor: exactly(1),
      agreed: atLeast(1),
      split: exactly(0),
    },
    caption: (run) => `The first leader equivocates, and ${describeLog(run)}.`,
    columns: [agreed, { value: 'split', label: 'in conflict' }],
    tasks: {
      quorum: {
        ...callsScene(
          (score) => `Your quorum is right for ${score} group sizes.`,
          [4, 5, 6, 7].map((replicas) => ({
            label: `${replicas} replicas`,
            call: ['quorumOf', replicas],
            expected: formatQuorum(quorumOf(replicas)),
            format: formatQuorum,
          })),
          { heading: 'group', figure: defineAsyncComponent(() => import('./TwoQuorums.vue')) },
        ),
        parameters: { duration: 1 },
      },
      vote: {
        parameters: oneRequest,
        viewProps: { phase: 'prepare' },
        caption: (run) =>
          `The leader makes its proposals, and ${outOf(prepared(run), 3, 'honest replicas')} send a prepare.`,
        columns: [{ value: 'prepared', label: 'replicas that prepare', max: 3 }],
      },
      prepare: {
        parameters: oneRequest,
        caption: () =>
          'Only two honest replicas get the same proposal, and [{committed} of 3 send a commit](committed).',
        columns: [{ value: 'committed', label: 'replicas that commit', max: 3 }],
      },
      commit: { parameters: { liars: 0 }, caption: (run) => `With an honest leader, ${describeLog(run)}.` },
      leader: {
        parameters: { lie: 'silent' },
        caption: (run) => `The first leader is silent, and ${describeLog(run)}.`,
        columns: [agreed, { value: 'views', tone: 'second' }],
      },
      'catch-up': {
        parameters: { ...oneRequest, lie: 'silent' },
        actions: [
          ...['pre-prepare', 'commit'].flatMap((type) => [1, 2].map((to) => vote(300, to, type, bob))),
          ...[1, 2].map((to) => inject(1000, 3, to, { type: 'fetch', after: 0 })),
        ],
        caption: (run) =>
          `The leader leaves one replica out, so it asks the others. ${outOf(executed(run), 3, 'replicas')} execute the payment.`,
        columns: [{ value: 'executed', label: 'replicas that execute', max: 3 }],
      },
      restart: {
        parameters: { ...oneRequest, lie: 'silent' },
        viewProps: { phase: 'prepare' },
        actions: [
          vote(300, 2, 'pre-prepare', bob),
          ...crash(500, [2]),
          ...restart(600, [2]),
          inject(650, client, 2, { type: 'request', request: carol }),
          vote(850, 2, 'pre-prepare', carol),
        ],
        caption: () =>
          `A replica restarts between two conflicting proposals, and [votes for {votedFor} of them](votedFor).`,
        columns: [{ value: 'votedFor', label: 'proposals voted for', max: 2 }],
      },
    },
    results: {
      title: (run) =>
        run.metric('split') > 0
          ? 'A Byzantine leader splits your replicas'
          : 'A Byzantine leader fails to split your replicas',
    },
  },
}
