import type { Mistake } from '@peerlab/engine/judging'

const commands = 'ban client-3 at 55, restart edge-b at 55'
const perClientLimit = 'fromSameClient.length >= maxLookupsPerClient'

export const mistakes: readonly Mistake[] = [
  {
    name: 'copies-answers-to-another-seed',
    changes: [['seed: 1004', 'seed: 1006']],
    task: 'cause',
    says: /doesn't match seed 1006/,
  },
  {
    name: 'takes-the-alert-for-the-start',
    changes: [['startedAt: 38', 'startedAt: 50']],
    task: 'triage',
    says: /the trigger comes before/,
  },
  {
    name: 'guesses-without-measuring',
    changes: [['lastTx: 25_832_505', 'lastTx: 0']],
    task: 'cause',
    says: /graph the lastTx field/,
  },
  {
    name: 'measures-the-job-instead-of-its-wait',
    changes: [['delayMs: 6800', 'delayMs: 300']],
    task: 'cause',
    says: /a job's wait in the queue/,
  },
  {
    name: 'only-restarts',
    changes: [[commands, 'restart edge-b at 50']],
    task: 'mitigate',
    says: /were late with your commands/,
  },
  {
    name: 'acts-before-the-alert',
    changes: [[commands, 'ban client-3 at 0']],
    task: 'mitigate',
    says: /No command should run before the alert fires at 50 s/,
  },
  {
    name: 'fixes-without-a-diagnosis',
    changes: [["'expensive-queries'", "'slow-reader'"]],
    task: 'recover',
    says: /"cause" should pass first/,
  },
  {
    name: 'refuses-deep-queries',
    changes: [[perClientLimit, "job.type === 'lookup' && job.depth > 128"]],
    task: 'recover',
    says: /failed queries: at most 10[^]*client-\d sent query \d+ \(depth \d{3,}\).*got no answer/,
  },
  {
    name: 'asks-every-peer',
    changes: [['maxParallelRequests = 3', 'maxParallelRequests = 9']],
    task: 'recover',
    says: /requests per new block: at most 3/,
  },
  {
    name: 'only-prioritizes-blocks',
    changes: [[perClientLimit, 'false']],
    task: 'drill-1',
    says: /failed queries: at most 10/,
  },
]
