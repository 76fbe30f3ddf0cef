/**
 * Measures the connection model, by spreading one 2 MB message through 1,000 and then 10,000 GossipSub nodes.
 *
 *     npm run bench -- large-messages
 *     npm run bench -- large-messages --nodes 200,1000
 */
import { parseArgs } from 'node:util'
import { Run } from '@peerlab/engine'

const { values } = parseArgs({ options: { nodes: { type: 'string', default: '1000,10000' } } })
const sizes = values.nodes.split(',').map(Number)
// The peak memory is that of the whole process, so the smaller networks have to go first.
if (sizes.every((size) => Number.isInteger(size) && size >= 10 && size <= 20_000))
  for (const size of sizes.toSorted((a, b) => a - b)) measure(size)
else {
  console.error(`Invalid value "${values.nodes}" for --nodes. Use comma-separated integers from 10 to 20000.`)
  process.exitCode = 2
}

function measure(size: number): void {
  const before = process.cpuUsage()
  const run = new Run({ scenario: 'large-messages', seed: 1, parameters: { size, messageSize: 2000 } })
  run.finish()
  const { user, system } = process.cpuUsage(before)
  console.log(
    `${size} nodes: ${run.world.simulation.events} events, ${((user + system) / 1e6).toFixed(1)} s of CPU time, ` +
      `${((process.resourceUsage().maxRSS * 1024) / 1e6).toFixed(0)} MB peak RSS`,
  )
}
