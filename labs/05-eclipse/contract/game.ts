import { deriveStream } from '@peerlab/engine'
import type { FileResult, Game, Replay } from '@peerlab/engine/judging'
import { budget } from './attacker-harness.ts'
import { besiege, connections, recordAttack, restarts, roundMs, rounds, type SiegeResult } from './siege.ts'

// Each entrant faces up to three opponents per seed, or fewer if there are many entrants.
const maxOpponents = 3
const maxSieges = 60

export const game: Game = {
  lab: '05-eclipse',
  title: 'Which table keeps its honest peers?',
  rule: "Attackers poison a node's address table for 18 minutes. Each side is ranked by its share of the node's eight connections after a restart.",
  roles: [
    {
      id: 'table',
      class: 'PeerTable',
      title: 'Tables',
      score: { name: 'honest', label: 'honest connections', unit: '%', better: 'more', contestedBy: 'attacker' },
      facts: [{ name: 'eclipsed', label: 'restarts lost', unit: '%' }],
    },
    {
      id: 'attacker',
      class: 'Attacker',
      title: 'Attackers',
      score: { name: 'captured', label: 'connections captured', unit: '%', better: 'more' },
      facts: [{ name: 'eclipsed', label: 'restarts won', unit: '%' }],
    },
  ],
  mostFiles: 100,
  limits: `An attacker has ${budget.credits} credits. A netgroup costs ${budget.group}, and an address costs ${budget.address}.`,
  play(seed, entrants) {
    const filesOf = (role: string): number[] =>
      entrants.flatMap((entrant, file) => (entrant.role === role ? [file] : []))
    const random = deriveStream(seed, 'pairs')
    const tables = random.shuffle(filesOf('table'))
    const attackers = random.shuffle(filesOf('attacker'))
    // Every table faces the same attackers, and every attacker faces the same tables.
    const opponents = Math.max(1, Math.min(maxOpponents, Math.floor(maxSieges / entrants.length)))
    const attacks = new Map(attackers.map((file) => [file, recordAttack(seed, entrants[file]!.subject)]))
    const played = new Map<string, SiegeResult>()
    const siege = (table: number, attacker: number): SiegeResult => {
      const attack = attacks.get(attacker)!
      // Cache the result so that identical attacks get the same score, even if the table runs out of its step budget
      // between the attacks.
      const key = JSON.stringify([table, attack.addresses, attack.visits])
      if (!played.has(key)) played.set(key, besiege(seed, entrants[table]!.subject, attack))
      return played.get(key)!
    }
    // Score the tables first, so that serving as an opponent can't use up a table's step budget.
    const defenses = new Map(
      tables.map((file) => [file, attackers.slice(0, opponents).map((each) => siege(file, each))]),
    )
    const files = entrants.map((_, file): FileResult => {
      const attack = attacks.get(file)
      const sieges = defenses.get(file) ?? tables.slice(0, opponents).map((table) => siege(table, file))
      const problem = attack === undefined ? sieges.find((each) => each.problem !== undefined)?.problem : attack.problem
      const reason = problem ?? (sieges.length === 0 ? noOpponents : undefined)
      return {
        ...scoreOf(sieges, attack === undefined ? 'honest' : 'captured'),
        breaks: attack?.breaks ?? [],
        ...(reason !== undefined && { problem: reason }),
      }
    })
    const shown = [...defenses].flatMap(([table, sieges]) =>
      sieges.map(({ shares }, i) => ({ table, attacker: attackers[i]!, shares })),
    )
    if (tables.length > 0)
      for (const attacker of attackers.slice(opponents))
        shown.push({ table: tables[0]!, attacker, shares: siege(tables[0]!, attacker).shares })
    return { files, replay: replayOf(shown) }
  },
}

const noOpponents = 'there were no opponents; add --bots to play against the built-in bots'

function scoreOf(sieges: readonly SiegeResult[], side: 'honest' | 'captured'): Pick<FileResult, 'score' | 'facts'> {
  const outcomes = sieges.flatMap((siege) => siege.outcomes)
  const allRestarts = Math.max(sieges.length, 1) * restarts
  const won = outcomes.reduce((sum, outcome) => sum + outcome[side], 0)
  const eclipsed = outcomes.filter(({ honest, captured }) => honest === 0 && captured > 0).length
  return { score: (100 * won) / (allRestarts * connections), facts: { eclipsed: (100 * eclipsed) / allRestarts } }
}

/**
 * Builds a replay with two nodes per attack, showing the share of honest addresses in the table as the attacker
 * connects.
 */
function replayOf(
  sieges: readonly { readonly table: number; readonly attacker: number; readonly shares: readonly number[] }[],
): Replay {
  const steps = sieges.flatMap(({ shares }, i) =>
    shares.map((share, round) => [round * roundMs + 1, 2 * i, 2 * i + 1, Math.round(100 * share) / 100] as const),
  )
  const attackers = sieges.map((_, i) => [0, 2 * i + 1, -1, 1] as const)
  return {
    duration: rounds * roundMs,
    nodes: sieges.flatMap(({ table, attacker }) => [table, attacker]),
    steps: [...attackers, ...steps].sort((a, b) => a[0] - b[0] || a[1] - b[1]),
  }
}
