import { adviceFor, recoveryLimitSeconds, type Outcome, type Standing } from '../wire/standing.ts'

/** Tells a student what happened to their node between two ticks. Returns undefined if nothing did. */
export function describeStandingChange(before: Standing | undefined, now: Standing | undefined): string | undefined {
  if (now === undefined)
    return before?.phase === 'jammed' || before?.phase === 'partitioned' ? 'Your node is no longer cut off.' : undefined
  const text = describeStanding(now)
  return before !== undefined && describeStanding(before) === text ? undefined : text
}

function describeStanding(standing: Standing): string {
  switch (standing.phase) {
    case 'partitioned':
      return 'Partition: your node is cut off from half of the network.'
    case 'healing':
      return 'The partition has healed. Your node has to reach the longer chain.'
    case 'healed':
      return `Result of the partition: your node ${describeOwnOutcome(standing.partition)}.`
    case 'jammed':
      return 'Attack: your node is cut off from every honest peer.'
    case 'recovering':
      return `The jam has lifted. Your node has ${recoveryLimitSeconds} s to find its way back to the head.`
    case 'finished': {
      const result = `Result of the attack: your node ${describeOwnOutcome(standing.attack)}.`
      const advice = adviceFor(standing)
      return advice === undefined ? result : `${result} Next time, ${advice}.`
    }
  }
}

function describeOwnOutcome(outcome: Outcome | null): string {
  if (outcome === null) return "wasn't tested"
  if (outcome === 0) return 'stayed at the head'
  if (typeof outcome === 'number') return `was back at the head in ${outcome} s`
  return {
    'not-yet': "didn't get back",
    behind: 'was already behind',
    left: 'was offline',
    'cut-short': "wasn't back when the presenter stopped",
  }[outcome]
}
