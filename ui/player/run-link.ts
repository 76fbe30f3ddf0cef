import { engineVersion, toLink, type RunLink, type RunSpec, type Scenario } from '@peerlab/engine'
import { escapeMarkup } from '../../shared/escape-markup.ts'
import type { Recording, RecordingData } from '../../recording/recording.ts'
import { strings } from './strings.ts'

/** The subset of a player that we need to build a link. */
interface LinkSource {
  readonly spec: { readonly value: RunSpec }
  readonly playhead: { readonly value: number }
  readonly recording: { readonly value: Recording | undefined }
  readonly isCurrent: { readonly value: boolean }
}

/**
 * Returns a link to the player's current run and time. It includes a fingerprint so that a replay can be verified.
 *
 * @param playground the playground's base URL (see `toLink`)
 */
export function buildRunLink({ spec, playhead, recording, isCurrent }: LinkSource, playground?: string): string {
  // The previous recording stays visible while a new run is computed, but its fingerprint doesn't apply to the new
  // spec.
  const data = isCurrent.value ? recording.value?.data : undefined
  const at = Math.round(playhead.value * 1000) / 1000
  return toLink(spec.value, { playhead: at, fingerprint: data?.fingerprint, code: data?.code }, playground)
}

/**
 * Returns the HTML for embedding this run in an iframe.
 *
 * @param embed the base URL of the embed pages, such as `https://example.org/embed`
 * @param view the ID of the view to open. It's left out if the scenario has a parameter called `view`.
 */
export function embedCode(
  player: LinkSource & { readonly scenario: { readonly value: Scenario } },
  embed: string,
  view?: string,
): string {
  const title = escapeMarkup(player.scenario.value.title)
  const style = 'width: 100%; height: 720px; border: 0'
  const keepsView = view !== undefined && !Object.hasOwn(player.scenario.value.parameters, 'view')
  // Each page is a directory, so the trailing slash avoids a redirect.
  const address =
    buildRunLink(player, embed).replace('?', '/?') + (keepsView ? `;view=${encodeURIComponent(view)}` : '')
  return `<iframe src="${address}" title="${title}" loading="lazy" allow="clipboard-write" style="${style}"></iframe>`
}

/**
 * Explains why a run doesn't match the link that opened it. Returns undefined if the run matches or the link has no
 * fingerprint.
 */
export function describeLinkMismatch(link: RunLink | undefined, data: RecordingData): string | undefined {
  if (link?.fingerprint === undefined || link.fingerprint === data.fingerprint) return undefined
  if (link.code !== data.code) return strings.differsCode
  if (link.version !== undefined && link.version !== engineVersion)
    return strings.differsVersion(link.version, engineVersion)
  return strings.differs
}
