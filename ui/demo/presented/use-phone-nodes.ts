import { groupBy } from '@peerlab/engine'
import { computed, watch, type Ref } from 'vue'
import {
  attackerEntry,
  forgeAction,
  invitedEntry,
  nodeActionsEntry,
  seatsEntry,
  phoneDemoEntry,
  nodeTimelineEntry,
  type NodeAction,
  type Seat,
  type PhoneDemo,
} from '../../../stage/protocol/messages.ts'
import { nodeForParticipant } from '../../../stage/protocol/node-for-participant.ts'
import type { RecordingData } from '../../../recording/recording.ts'
import type { Player } from '../../player/use-player.ts'
import { strings } from '../../room/strings.ts'
import type { NodeTags } from '../../views/network/node-tags-key.ts'
import { maxDots } from '../../views/network/places.ts'
import { chooseView, useViews } from '../use-views.ts'
import { fitsMarkers, markerOf } from '../../room/phone-marker.ts'
import { room } from '../../room/room-state.ts'
import { buildNodeTimelines } from './node-timelines.ts'
import { useSlide } from '../../page/host.ts'

export type PhoneNodes = ReturnType<typeof usePhoneNodes>

/** The maximum number of neighbors that receive a forged message at once. */
const maxForgeryTargets = 5

/**
 * Assigns each phone a node in the current demo, publishes that node's timeline, and performs the actions that
 * participants request. The first presenter window to finish the run does this for the whole session.
 *
 * @param touch makes this window the one that controls the demo
 * @param picture returns the view in which an invited audience would look for its tags, or undefined if there is none
 */
export function usePhoneNodes(
  player: Player,
  isActive: Readonly<Ref<boolean>>,
  touch: () => void,
  picture: () => { readonly view: string | undefined } | undefined,
) {
  const slide = useSlide().slideNumber
  const attacker = computed({
    get: () => (room.get(attackerEntry)?.slide === slide.value ? room.get(attackerEntry)!.phone : undefined),
    set: (phone) => room.say(attackerEntry, phone === undefined ? null : { slide: slide.value, phone }),
  })
  const seats = computed(() => room.get(seatsEntry) ?? [])
  /** The first run is the presenter's, so phones only watch until they're invited or one is picked as the attacker. */
  const isOpen = computed(() => room.get(invitedEntry) === slide.value || attacker.value !== undefined)
  const size = computed(() => player.recording.value?.data.size ?? 0)
  const views = useViews(
    () => player.spec.value,
    () => picture()?.view,
  )
  const showsTags = computed(() => {
    const isDrawn = picture() !== undefined && views.value !== undefined && size.value <= maxDots
    return isDrawn && chooseView(views.value, picture()!.view).showsTags === true
  })
  /**
   * The state that this window last published. This window handles the phones' actions until another window replaces
   * that state.
   */
  let published: PhoneDemo | undefined
  /** A phone can't act again until we publish, even if its action changed nothing that phones show. */
  let owesUpdate = false

  /** Returns the nodes of the connected phones, optionally limited to one seating row. */
  const nodesIn = (row?: number): number[] =>
    seats.value.flatMap((seat, i) =>
      seat.isHere && (row === undefined || seat.row === row) ? [nodeForParticipant(i + 1, size.value)] : [],
    )

  /**
   * Most actions must wait until playback has shown the previous action. Crashes, restarts, and forged messages are
   * always allowed.
   */
  const isActionAllowed = (action: string): boolean =>
    !player.isPlaying.value || ['crash', 'restart', forgeAction].includes(action)

  function publish(): void {
    const { recording, scenario, spec } = player
    const isShown = isActive.value && room.leads.value && seats.value.length > 0
    if (!isShown || recording.value === undefined || !player.isCurrent.value) return
    const { click, doubleClick } = scenario.value.presentation
    const acts = [click, doubleClick, 'restart'].flatMap((action) => {
      const label = scenario.value.actions[action]?.label
      return label === undefined || !isActionAllowed(action) ? [] : [[action, label] as const]
    })
    const nodes = buildNodeTimelines(recording.value, scenario.value, nodesIn(), spec.value.actions?.at(-1)?.time)
    const changedTimelines = Object.entries(nodes).filter(
      ([node, timeline]) => !matchesSession(nodeTimelineEntry(Number(node)), timeline),
    )
    const phoneDemo: PhoneDemo = {
      slide: slide.value,
      size: size.value,
      showsTags: showsTags.value,
      acts: Object.fromEntries(acts),
      ...(attacker.value !== undefined && {
        attacker: { phone: attacker.value, acts: { [forgeAction]: strings.room.forge } },
      }),
    }
    if (!owesUpdate && changedTimelines.length === 0 && matchesSession(phoneDemoEntry, phoneDemo)) return
    owesUpdate = false
    for (const [node, timeline] of changedTimelines) room.say(nodeTimelineEntry(Number(node)), timeline)
    published = phoneDemo
    room.say(phoneDemoEntry, published)
  }
  // These entries are deleted when the window that published them closes, so another window has to publish them again.
  const isPublished = computed(() => room.get(phoneDemoEntry) !== undefined)
  watch(
    [isActive, player.recording, player.isCurrent, player.isPlaying, seats, attacker, showsTags, isPublished],
    publish,
    {
      immediate: true,
    },
  )

  let lastHandledId = latestActionId()
  watch(
    () => room.get(nodeActionsEntry),
    (acts) => {
      const requested = ((acts ?? []) as readonly NodeAction[]).filter(({ id }) => id > lastHandledId)
      lastHandledId = latestActionId()
      if (
        !isActive.value ||
        !isOpen.value ||
        requested.length === 0 ||
        published === undefined ||
        room.get(phoneDemoEntry) !== published
      )
        return
      touch()
      owesUpdate = true
      // An action that the scenario refused would fail every later run too.
      if (player.problem.value !== undefined) player.stop()
      for (const { node, action } of requested) if (isActionAllowed(action)) perform(action, node)
    },
  )

  function perform(action: string, node: number): void {
    if (action !== forgeAction) return player.perform(action, { node })
    for (const to of forgeryTargets(player.recording.value!.data, node))
      player.perform('inject', { from: node, to, message: { type: 'forged' } })
  }

  return {
    seats,
    attacker,
    showsTags,
    canForge: computed(() => showsTags.value && Object.hasOwn(player.scenario.value.actions, 'inject')),
    tags: computed((): NodeTags => (isOpen.value && showsTags.value ? buildTags(seats.value, size.value) : undefined)),
    crashRow: (row: number): void => {
      for (const node of new Set(nodesIn(row))) player.perform('crash', { node })
    },
  }
}

/** Prefers the peers that the node has contacted, because a topology's links may be only a part of those. */
export function forgeryTargets({ packets, links }: RecordingData, node: number): number[] {
  const contacted = packets.to.filter((_, i) => packets.from[i] === node)
  // A link's two ends are adjacent.
  const linked = links.filter((_, i) => links[i ^ 1] === node)
  return [...new Set([...contacted, ...linked])].slice(0, maxForgeryTargets)
}

const latestActionId = (): number => (room.get(nodeActionsEntry) ?? []).at(-1)?.id ?? 0

const matchesSession = (name: string, value: unknown): boolean =>
  JSON.stringify(value) === JSON.stringify(room.get(name))

/** With more participants than this, their names would obscure the network. */
const maxNames = 30
/** The participants behind this many of the most recent actions are always labeled by name. */
const recentActionCount = 3
const maxNamesPerNode = 2
const maxNameChars = 12

/** Labels nodes with markers, and with names where there's room. */
function buildTags(seats: readonly Seat[], size: number): NodeTags {
  const tags = new Map<number, string>()
  if (size === 0) return tags
  const actors = new Set((room.get(nodeActionsEntry) ?? []).slice(-recentActionCount).map(({ node }) => node))
  const connected = seats.map((seat, i) => ({ ...seat, phone: i + 1 })).filter(({ isHere }) => isHere)
  const showsAll = fitsMarkers(seats, size)
  for (const [node, people] of groupBy(connected, ({ phone }) => nodeForParticipant(phone, size))) {
    const isNamed = people.length <= maxNamesPerNode && (connected.length <= maxNames || actors.has(node))
    const labels = people.map(({ phone, name }) => `${markerOf(phone)} ${isNamed ? shorten(name) : ''}`.trim())
    if (showsAll || isNamed) tags.set(node, labels.join(', '))
  }
  return tags
}

function shorten(name: string): string {
  const chars = Array.from(name)
  return chars.length > maxNameChars ? `${chars.slice(0, maxNameChars - 1).join('')}…` : name
}
