import type { ActionInput, Random, Recorded } from '@peerlab/engine'
import { act, captureMessages, inject, type Property, type SearchTarget } from '@peerlab/engine/judging'
import { isNewer } from '@peerlab/engine/protocols'
import { sendsAllSubranges, splitsRanges } from './cost.ts'
import type { StoreEvidence } from './evidence.ts'
import { findMissingAnswer } from './exchanges.ts'
import { reportsOverwrites } from './overwrites.ts'
import { acknowledgesWrites, converges, learnsAll, learnsOnce, neverRegresses, survivesCrashes } from './properties.ts'
import { run, write } from './runs.ts'

const size = 4
const writesUntil = 2500

/** Once the faults are over, every replica writes again, and then restarts to show what it has saved. */
const audit = Array.from({ length: size }, (_, node) => [
  write(3700, node, 901 + node),
  act(4400, 'crash', { node }),
  act(4401, 'restart', { node }),
]).flat()

export function searchTarget(always: readonly Property<StoreEvidence>[]): SearchTarget<StoreEvidence> {
  const faults = { until: 3000, delay: 1500, drop: true, duplicate: true }
  const crash = { downMs: 600 }
  return {
    runs: 300,
    optional: ['overwritten', 'split'],
    cases({ seed, random, passes }) {
      const writes = drawWrites(random)
      const brief = run(seed, { size, cut: false, duration: 4500 }, writes)
      const rules = [
        ...always,
        acknowledgesWrites,
        neverRegresses,
        learnsAll,
        learnsOnce,
        survivesCrashes,
        ...(passes('overwritten') ? [reportsOverwrites] : []),
      ]
      const deletion = inject(writesUntil, 1, 0, {
        type: 'entries',
        entries: [{ key: 'coin 901', value: null, time: 9, writer: 1 }],
      })
      const audited = { ...brief, actions: [...writes, deletion, ...audit] }
      return [
        {
          spec: audited,
          safety: rules,
          faults: { ...faults, crash },
          weight: 3,
        },
        {
          // The run leaves 26 rounds for recovery.
          spec: run(
            seed,
            { size, cutAt: 500, healAfter: 1000, earlier: random.pick([0, 10]), duration: 17_500 },
            writes,
          ),
          safety: [...rules, ...(passes('split') ? [splitsRanges, sendsAllSubranges, answersDifferences] : [])],
          progress: [converges],
          faults,
        },
        {
          spec: audited,
          safety: [survivesInterruptedWrites, acknowledgesUninterruptedWrites, neverRegresses],
          faults: { until: faults.until, crash: { ...crash, midHandler: true }, limit: 2 },
          weight: 2,
        },
        { spec: brief, safety: [...always, acknowledgesWrites], overhear: captureMessages },
      ]
    },
  }
}

/** The writes go to only three keys, so that many of them conflict. */
function drawWrites(random: Random): Recorded<ActionInput>[] {
  const writes = Array.from({ length: 8 }, () =>
    write(10 + random.integer(writesUntil - 10), random.integer(size), 901 + random.integer(3)),
  )
  return writes.sort((a, b) => a.time - b.time)
}

/** A replica that crashes between storing an entry and reporting it may come back with that newer entry. */
const survivesInterruptedWrites: Property<StoreEvidence> = {
  title: survivesCrashes.title,
  check(evidence) {
    const restarts = evidence.restarts
      .filter(({ event }) => !isInterrupted(evidence, event.number))
      .map(({ event, had }) => {
        const reloaded = evidence.claims.filter(({ report }) => report.cause === event.number)
        const due = [...had].filter(
          ([key, old]) => !reloaded.some(({ entry }) => entry.key === key && isNewer(entry, old)),
        )
        return { event, had: new Map(due) }
      })
    return survivesCrashes.check({ ...evidence, restarts })
  },
}

const acknowledgesUninterruptedWrites: Property<StoreEvidence> = {
  title: acknowledgesWrites.title,
  check(evidence) {
    const writes = evidence.writes.filter(({ event }) => !isInterrupted(evidence, event.number))
    return acknowledgesWrites.check({ ...evidence, writes })
  },
}

function isInterrupted(evidence: StoreEvidence, event: number): boolean {
  return (evidence.run.faults?.hits ?? []).some((hit) => hit.event === event)
}

/** For runs without crashes. */
const answersDifferences: Property<StoreEvidence> = {
  title: 'a replica answers the digest of a range that differs',
  check: findMissingAnswer,
}
