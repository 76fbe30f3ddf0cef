import { LocalSubject } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { contracts } from '../../support/contracts.ts'
import { solutionOf } from '../../support/solutions.ts'

const maxSeeds = 12

test.each(contracts.filter(({ questions }) => questions !== undefined))(
  'no question of $lab has the same answer for every seed',
  async ({ lab, questions }) => {
    const solution = { ...(await solutionOf(lab)) }
    const answers = new Map<string, Set<string>>()
    const constantIds = () => [...answers].filter(([, { size }]) => size === 1).map(([id]) => id)
    for (let i = 1; i <= maxSeeds; i++) {
      for (const { id, answer } of await questions!(async () => new LocalSubject(solution), 1001 * i))
        answers.set(id, (answers.get(id) ?? new Set<string>()).add(answer))
      if (constantIds().length === 0) break
    }
    expect(answers.size).toBeGreaterThan(0)
    expect(constantIds()).toEqual([])
  },
)
