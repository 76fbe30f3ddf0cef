import type { Context } from '../../../shared/context.ts'
import { CouldNotRun, exitCodes, WrongUse } from '../../../shared/failure.ts'
import { namedLab } from '../../../labs/asked-lab.ts'
import { loadSubstitute } from '../../../grading/lab/load-lab.ts'
import { NodeStack, type Check, type Strangers } from './meeting.ts'

type Meet = (strangers: Strangers) => Promise<readonly Check[]>

/** Whom the files of labs can meet. */
const meetings: { readonly [lab: string]: { readonly who: string; load(): Promise<Meet> } } = {
  '03-gossip': { who: 'libp2p', load: async () => (await import('./lab-with-gossipsub.ts')).meetGossipsub },
  '06b-kademlia': { who: 'libp2p', load: async () => (await import('./lab-with-kademlia.ts')).meetKademlia },
  '10-swarm': { who: 'bittorrent', load: async () => (await import('./lab-with-bittorrent.ts')).meetBittorrent },
}

/** `peerlab live 06b-kademlia --with libp2p`: a lab's file among nodes that other people wrote. */
export async function runWithStrangers(
  context: Context,
  { what, who, json }: { readonly what: string | undefined; readonly who: string; readonly json: boolean },
): Promise<void> {
  const commands = Object.entries(meetings).map(([lab, meeting]) => `npx peerlab live ${lab} --with ${meeting.who}`)
  if (what === undefined)
    throw new WrongUse('Name the lab whose file is to meet others.', `For example: ${commands[0]}`)
  const { id } = namedLab(what)
  const meeting = meetings[id]
  if (meeting === undefined || meeting.who !== who) {
    const whom = `Your file of lab ${id} cannot meet "${who}".`
    throw new WrongUse(whom, `These can: ${commands.join(', ')}`)
  }
  const meet = await meeting.load()
  const substitute = await loadSubstitute(id)
  const { out } = context
  const lines: string[] = []
  const onLine = (line: string): void => {
    lines.push(line)
    if (!json) out.line(`  ${line}`)
  }
  const stack = new NodeStack()
  const failure = Promise.withResolvers<never>()
  failure.promise.catch(() => {}) // whoever waits for it hears of it
  const stop = (): void => failure.reject(new Stopped())
  process.on('SIGINT', stop)
  if (!json) out.line(out.bold(`Your file of lab ${id} among ${strangers[meeting.who]}, on 127.0.0.1`))
  try {
    const checks = await Promise.race([meet({ substitute, stack, onLine, failure }), failure.promise])
    if (json) out.line(JSON.stringify({ lab: id, lines, checks }))
    else showChecks(context, checks)
    if (checks.some(({ passed }) => !passed)) process.exitCode = exitCodes.checksFailed
  } catch (error) {
    if (error instanceof Stopped) process.exitCode = 130
    else
      throw new CouldNotRun(
        `Your code failed: ${String(error).split('\n', 1)[0]}`,
        `See: npx peerlab lab check ${id}`,
        error,
      )
  } finally {
    process.off('SIGINT', stop)
    await stack.stop()
  }
}

const strangers: { readonly [who: string]: string } = {
  libp2p: 'nodes of js-libp2p',
  bittorrent: 'peers of BitTorrent',
}

/** Ctrl+C. */
class Stopped extends Error {}

function showChecks({ out, plain }: Context, checks: readonly Check[]): void {
  out.line()
  for (const { title, passed, happened } of checks) {
    const sign = plain ? (passed ? 'passed:' : 'failed:') : passed ? out.green('✓') : out.red('✗')
    out.line(`${sign} ${title}${happened === undefined ? '' : `: ${happened}`}`)
  }
}
