/** Help text and option parsing that several commands share. */

export const moduleHelp = 'A deck name or part of one, such as gossip'
export const planHelp = "Include only this workshop plan's slides, such as half-day, two-day, or evening-nat"
export const portHelp = 'Port to serve on (default: 3030, or the next free port)'
export const noOpenHelp = 'Print the URL without opening a browser'
export const setHelp = 'Override a parameter (repeat for each parameter)'
export const ownLabHelp = 'Use your code from this lab instead of the built-in protocol'
export const hiddenTestsHelp = 'Also run hidden tests generated from this secret key'
export const jobsHelp = 'Number of parallel jobs (default: one per CPU core)'
export const interruptedHelp = 'Interrupted with Ctrl+C'

export const scenarioArguments = {
  '<scenario>': 'A built-in scenario (list them with "npx peerlab scenarios")',
  '<file>': 'A scenario file that you wrote, such as ./ring.ts',
}

/** Collects the values of a repeatable option. */
export function collect(value: string, before: readonly string[] = []): readonly string[] {
  return [...before, value]
}
