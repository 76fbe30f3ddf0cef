import { isLink, readLink, scenarios, toLink } from '@peerlab/engine'
import { bundleScenario } from '../../../course/scenarios/bundle-scenario.ts'
import type { Context } from '../../shared/context.ts'
import { WrongUse } from '../../shared/failure.ts'
import { otherVersion } from '../../simulate/run/promise.ts'
import { readSpec } from '../../simulate/run/read-spec.ts'
import { linkOfTask } from '../../simulate/run/task-run.ts'
import { withLab } from '../../simulate/run/with-lab.ts'
import { knownScenario, ownScenario } from '../../simulate/scenarios/own-scenario.ts'
import { showInBrowser } from '../../shared/browser/open-browser.ts'
import { choosePort, usualPlace } from '../start/choose-port.ts'
import { askedDeck } from '../start/decks.ts'
import { whileOnStage } from '../start/serve-stage.ts'

export interface OpenRequest {
  readonly link: string
  readonly port: string | undefined
  readonly open: boolean
}

/**
 * `peerlab open`: shows a run in the playground of a server that is there, or of one that is started for it. A file of one's
 * own always gets its own server: the playground of another one does not have that scenario.
 */
export async function openLink(context: Context, { link: asked, port: wanted, open }: OpenRequest): Promise<void> {
  const { out, err } = context
  const link = await knownScenario(await linkOfTask(asked))
  const own = ownScenario(/(?:^|^peerlab:|\/playground\/)([a-z\d-]+)(?:\?|$)/i.exec(link)?.[1] ?? '')
  const isWhole = own?.id === link
  if (!isWhole) {
    await checkLink(link)
    const remark = otherVersion(link)
    if (remark !== undefined) err.line(remark)
  }
  const show = (server: string, how = ''): void => {
    const url = isWhole ? `${server}playground/${link}` : addressOf(link, server)
    out.line(`${isWhole ? own.typed : 'The run'} is at ${url}${how}`)
    if (open) showInBrowser(context, url)
  }
  const usual = await usualPlace(wanted)
  if (usual.deck !== undefined && own === undefined) return show(usual.url)
  const port = await choosePort(context, usual, { isWanted: wanted !== undefined, command: `open "${asked}"` })
  const scenario = own && (async () => (await bundleScenario(own.typed, 'browser')).code)
  await whileOnStage(context, { port, entry: askedDeck(undefined).path, scenario }, async (server, stopped) => {
    show(server, ' (Ctrl+C stops it)')
    await stopped
  })
}

function addressOf(link: string, server: string): string {
  const { spec, ...notes } = readLink(link)
  return toLink(spec, notes, `${server}playground`)
}

/** Here a mistake has a message and a way out; on the page it would have to be found first. */
async function checkLink(link: string): Promise<void> {
  if (!isLink(link)) {
    const isScenario = scenarios.some(({ id }) => id === link)
    throw new WrongUse(
      `"${link}" is not a link to a run; such links start with peerlab:, or are web addresses.`,
      `For example: npx peerlab open "peerlab:${isScenario ? link : 'gossip'}?seed=7"`,
    )
  }
  await withLab(readSpec({ what: link, excess: [] }))
}
