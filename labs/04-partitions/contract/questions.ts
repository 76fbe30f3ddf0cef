import { deriveStream, type Message, type RunSpec } from '@peerlab/engine'
import { aboutRun, gather, ms, type Asked, type Question, type SubjectFactory } from '@peerlab/engine/judging'
import { formatEntry, isSame, storeEvidence, type Claim, type StoreEvidence } from './evidence.ts'

const superseded = 'the later writer had seen the other write and replaced it'
const concurrent = 'the writes were concurrent, so the higher time or the higher writer won'

/** Generates questions about a run in which both sides of a partition write the same keys, some more than once. */
export async function storeQuestions(subject: SubjectFactory, seed: number): Promise<readonly Question[]> {
  const spec: RunSpec = {
    scenario: 'partition',
    seed,
    parameters: { records: 'register', size: 12, spend: 'none', healAfter: 10_000, duration: 50_000 },
    actions: drawWrites(seed),
  }
  const evidence = storeEvidence(gather(spec, await subject(), 'AntiEntropy'))
  if (evidence.failure !== undefined || evidence.latest.size === 0) return []
  return aboutRun(spec, '04-partitions', [
    winningWriter(evidence),
    lastSender(evidence),
    lostWriteCount(evidence),
    whyLost(evidence),
  ])
}

/** Draws the writers and the number of writes from the seed, so that students can't share answers. */
function drawWrites(seed: number): NonNullable<RunSpec['actions']> {
  const random = deriveStream(seed, 'questions')
  const [lastSide, otherSide] = random.shuffle([random.shuffle([1, 2, 3, 4, 5]), random.shuffle([7, 8, 9, 10, 11])])
  const pay = (time: number, side: number[], coin: number) => ({
    time,
    input: { action: 'pay', with: { node: side.pop()!, to: 0, coin } },
  })
  return [
    pay(100, lastSide!, 1),
    pay(11_000, lastSide!, 1),
    pay(12_000, otherSide!, 1),
    pay(13_000, lastSide!, 2),
    pay(14_000, otherSide!, 2),
    ...Array.from({ length: random.integer(4) }, (_, i) => pay(15_000 + 500 * i, otherSide!, 1)),
    pay(18_000, lastSide!, 2),
  ]
}

function winningWriter({ latest }: StoreEvidence): Asked | undefined {
  const winner = latest.get('coin 2')
  if (winner === undefined) return undefined
  return {
    id: 'whose-write',
    text: 'Both sides wrote coin 2 during the partition. Which node wrote the value that the replicas converged on?',
    answer: String(winner.writer),
    because: `the final entry is ${formatEntry(winner)}: the highest time wins, and the highest writer breaks a tie`,
  }
}

/** Asks about the last node to receive the winning write. */
function lastSender({ claims, latest, trace }: StoreEvidence): Asked | undefined {
  const last = claims.findLast(({ report, entry }) => report.event === 'learned' && isSame(entry, latest.get('coin 1')))
  const event = last === undefined ? undefined : trace.event(last.report.cause)
  if (last === undefined || event?.kind !== 'message') return undefined
  return {
    id: 'who-brought-it',
    text: `Node ${event.node} was the last to receive ${formatEntry(last.entry)}. Which node sent it?`,
    answer: String(event.peer),
    because: `at ${ms(event.time)} node ${event.node} received it in a message of type ${(event.subject as Message).type}`,
  }
}

function lostWrites({ claims, latest }: StoreEvidence): readonly Claim[] {
  return claims.filter(({ report, entry }) => report.event === 'written' && !isSame(entry, latest.get(entry.key)))
}

function lostWriteCount(evidence: StoreEvidence): Asked {
  const lost = lostWrites(evidence)
  return {
    id: 'gone',
    text: 'How many acknowledged writes are missing from every replica at the end of the run?',
    answer: String(lost.length),
    because:
      lost.length === 0
        ? 'every write survived'
        : `the lost writes are ${lost.map(({ entry }) => formatEntry(entry)).join('; ')}`,
  }
}

/** Asks whether a lost write was superseded or was concurrent with the winner. */
function whyLost(evidence: StoreEvidence): Asked | undefined {
  const { claims, latest, run } = evidence
  const lost = lostWrites(evidence).filter(({ entry }) => entry.key === 'coin 2')
  const winner = latest.get('coin 2')
  const loser = lost[run.seed % Math.max(lost.length, 1)]
  if (loser === undefined || winner === undefined) return undefined
  const winnerReport = claims.find(({ report, entry }) => report.event === 'written' && isSame(entry, winner))!.report
  const known = claims.find(
    ({ report, entry }) =>
      report.node === winnerReport.node && report.cause < winnerReport.cause && isSame(entry, loser.entry),
  )
  const wrote = `node ${winnerReport.node} wrote ${formatEntry(winner)} at ${ms(winnerReport.time)}`
  return {
    id: 'why-gone',
    text: `${formatEntry(loser.entry)} was written at ${ms(loser.report.time)}, but ${formatEntry(winner)} won. Why?`,
    options: [superseded, concurrent],
    answer: known === undefined ? concurrent : superseded,
    because:
      known === undefined
        ? `${wrote} without having seen the other write`
        : `${wrote} after receiving the other write at ${ms(known.report.time)}`,
  }
}
