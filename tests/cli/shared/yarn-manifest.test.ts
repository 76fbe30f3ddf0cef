import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findYarnProblem } from '../../../cli/shared/yarn-manifest.ts'
import { dirWith } from '../support/class.ts'

test("names a Plug'n'Play manifest above the clone, but not one beside it", () => {
  const dir = dirWith({ '.pnp.cjs': '', 'courses/other/.pnp.cjs': '' })
  expect(findYarnProblem(join(dir, 'courses', 'peerlab'))?.message).toBe(
    `A Yarn Plug'n'Play manifest hides Peerlab's packages from its bundler: ${join(dir, '.pnp.cjs')}`,
  )
})
