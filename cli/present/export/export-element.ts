import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { bundleSimulator } from '../../../course/simulator/bundle-simulator.ts'
import type { Context } from '../../shared/context.ts'
import { scenarioNamed } from '../../simulate/scenarios/find-scenario.ts'
import { knownScenario, ownScenario } from '../../simulate/scenarios/own-scenario.ts'
import { builtDemos } from '../start/build-decks.ts'
import { OutputFile } from '../../shared/output-file.ts'

/** More than this, in gzipped kB, is much for a page. */
const large = 300

/** `peerlab export element`: one script with the element `<peerlab-demo>` and the scenarios that somebody chose. */
export async function exportElement(
  context: Context,
  {
    scenarios: ids,
    out = 'peerlab-demo.js',
  }: { readonly scenarios: readonly string[]; readonly out?: string | undefined },
): Promise<void> {
  const known = []
  for (const id of ids) known.push(await knownScenario(id))
  const chosen = [...new Set(known)].map(scenarioNamed)
  const file = new OutputFile(out, { option: '--out', example: 'peerlab-demo.js' })
  file.check()
  const element = readFileSync(join(await builtDemos(context), 'peerlab-demo.js'), 'utf8')
  const simulator = await bundleSimulator(chosen, (id) => ownScenario(id)?.typed)
  const chosenIds = chosen.map(({ id }) => id)
  const script = elementWith(simulator, chosenIds, element)
  file.write(script)
  const size = Math.ceil(gzipSync(script).length / 1000)
  const { out: output } = context
  output.line(`${file.path} has ${chosenIds.join(', ')}: ${size} kB, gzipped.`)
  if (size > large) output.line(`That is much for a page. With fewer scenarios it is smaller.`)
  output.line('')
  output.line('Put it beside your page, and write in the page:')
  output.line(`  <script src="${basename(file.path)}" defer></script>`)
  output.line(`  <peerlab-demo scenario="${chosen[0]!.id}" seed="7"></peerlab-demo>`)
}

/** The element reads these constants. The block keeps them apart from those of other exported scripts on the page. */
function elementWith(simulator: string, scenarioIds: readonly string[], element: string): string {
  return `{const peerlabSimulator=${JSON.stringify(simulator)},peerlabScenarios=${JSON.stringify(scenarioIds)};${element}\n}\n`
}
