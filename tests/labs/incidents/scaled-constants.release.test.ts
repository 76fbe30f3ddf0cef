/** An incident's flaw is in its design, so tuning the starter's constants must not pass a drill. */
import { stripTypeScriptTypes } from 'node:module'
import { judgeTask, LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../cli/grading/lab/starter.ts'
import { contracts } from '../../support/contracts.ts'

const constantPattern = /^const (\w+) = ([\d_]+)$/gm
const factors = [1 / 40, 1 / 2, 5, 40]

/** Scales each constant alone, and each pair in opposite directions. Every combination would take too long. */
function scalingsOf(names: readonly string[]): Record<string, number>[] {
  return names.flatMap((name) => [
    ...factors.map((factor) => ({ [name]: factor })),
    ...names.filter((other) => other !== name).map((other) => ({ [name]: 5, [other]: 1 / 2 })),
  ])
}

const starters = contracts
  .filter(({ lab, postmortem }) => postmortem !== undefined && !findManifest(lab).assignsSeed)
  .map(({ lab, tasks }) => {
    const manifest = findManifest(lab)
    // Without the grader's bundler, the limits on a node's state can't see private fields.
    const code = stripTypeScriptTypes(starterText(manifest, manifest.files[0]!)).replaceAll('#', '_')
    return { lab, tasks, code, names: Array.from(code.matchAll(constantPattern), ([, name]) => name!) }
  })

test('only the starter of 16c has no constants to scale', () => {
  expect(starters.filter(({ names }) => names.length === 0).map(({ lab }) => lab)).toEqual(['16c-node-restarts'])
})

test.each(starters.flatMap((starter) => scalingsOf(starter.names).map((scaling) => ({ ...starter, scaling }))))(
  '$lab fails both drills with its constants scaled by $scaling',
  async ({ tasks, code, scaling }) => {
    const scaled = code.replaceAll(
      constantPattern,
      (_, name: string, value: string) => `const ${name} = Math.ceil(${value} * ${scaling[name] ?? 1})`,
    )
    const exports = (await import(`data:text/javascript,${encodeURIComponent(scaled)}`)) as Record<string, unknown>
    const drills = tasks(publicDraw).filter(({ id }) => id.startsWith('drill'))
    expect(drills).toHaveLength(2)
    for (const drill of drills) {
      const { status } = await judgeTask(drill, async () => new LocalSubject(exports))
      expect(status, drill.id).not.toBe('passed')
    }
  },
)
