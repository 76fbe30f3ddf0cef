import { fromLink, Run } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { systems } from '../../course/field-guide/index.ts'
import { linkToRun } from '../../course/field-guide/system.ts'

test.each(systems.map((system) => [system.id, linkToRun(system)]))(
  'the simulation link for %s opens a scenario that runs',
  (_id, link) => {
    const run = new Run(fromLink(link))
    run.finish({ maxEvents: 5000 })
    expect(run.session.simulation.packets.sent).toBeGreaterThan(0)
    expect(run.world.curves(50).measured.points.flat().every(Number.isFinite)).toBe(true)
  },
)
