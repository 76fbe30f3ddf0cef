/** Unregisters a test file's custom scenarios, because the next file in this process shares the registry. */
import { scenarios, type Scenario } from '@peerlab/engine'
import { afterAll } from 'vitest'

const builtInCount = scenarios.length

afterAll(() => {
  const registered = scenarios as Scenario[]
  registered.splice(builtInCount)
})
