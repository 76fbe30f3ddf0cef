import { describe, expect, test } from 'vitest'
import { EdgeNode as FixedNode } from '../../../solutions/16g-on-call/edge-node.ts'
import { check, incident, pages, solve } from './pages.ts'

describe.each(pages)('$cause', ({ seed, limit, values }) => {
  test.each(['recover', 'drill-1', 'drill-2'])('the fixed node passes %s', async (id) => {
    expect(await check(id, solve(seed), FixedNode)).toMatchObject({ status: 'passed' })
  })

  test(`no value of ${limit} passes a drill`, async () => {
    const diagnosis = solve(seed)
    for (const value of values) {
      class Tuned extends incident.original {
        constructor(host, options) {
          super(host, { ...options, limits: { [limit]: value } })
        }
      }
      for (const drill of ['drill-1', 'drill-2'])
        expect((await check(drill, diagnosis, Tuned)).status, `${drill} with ${value}`).toBe('failed')
    }
  })
})
