import { ProtocolError, type RunSpec } from '@peerlab/engine'
import { aboutRun, type Asked, type Question, type SubjectFactory } from '@peerlab/engine/judging'
import { runAttack, restartTimeMs } from './attack.ts'

type VictimSnapshot = {
  readonly tried?: readonly { readonly is: string }[]
  readonly links: readonly { readonly kind: string; readonly is: string; readonly endpoint: string }[]
}

/** Attacks the student's table, and generates questions about its state before and after the restart. */
export async function eclipseQuestions(subject: SubjectFactory, seed: number): Promise<readonly Question[]> {
  const spec: RunSpec = { scenario: 'eclipse', seed }
  try {
    const { run } = runAttack(spec, await subject(), 0)
    const victimAt = (until: number): VictimSnapshot => {
      run.finish({ until })
      return run.world.inspect(0) as VictimSnapshot
    }
    return aboutRun(spec, '05-eclipse', [
      attackerSlots('owned-early', 'at minute 3', victimAt(180_000)),
      attackerSlots('owned-places', 'just before the restart', victimAt(restartTimeMs - 1)),
      captured(victimAt(restartTimeMs + 120_000)),
    ])
  } catch (error) {
    if (error instanceof ProtocolError) return []
    throw error
  }
}

function attackerSlots(id: string, when: string, { tried = [] }: VictimSnapshot): Asked {
  const owned = tried.filter(({ is }) => is === 'attacker').length
  return {
    id,
    text: `How many slots in \`tried\` did the attacker hold ${when}?`,
    answer: String(owned),
    because: `${tried.length} slots were occupied, ${tried.length - owned} of them by honest nodes`,
  }
}

function captured({ links }: VictimSnapshot): Asked {
  const outgoing = links.filter(({ kind }) => kind === 'full-relay' || kind === 'block-only')
  const honest = outgoing.filter(({ is }) => is === 'honest')
  return {
    id: 'captured-after',
    text: 'Two minutes after node 0 restarts, how many of its outbound connections go to the attacker?',
    answer: String(outgoing.length - honest.length),
    because:
      honest.length === 0
        ? 'none of them is honest, so the node is eclipsed'
        : `${honest.length} of ${outgoing.length} are honest, including ${honest[0]!.endpoint}`,
  }
}
