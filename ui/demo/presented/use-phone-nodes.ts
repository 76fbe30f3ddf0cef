import { computed, ref, watch, type Ref } from 'vue'
import {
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
import type { Player } from '../../player/use-player.ts'
import { strings } from '../../room/strings.ts'
import type { NodeName } from '../../views/network/node-names.ts'
import { markerOf } from '../../room/phone-marker.ts'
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
 */
export function usePhoneNodes(player: Player, isActive: Readonly<Ref<boolean>>, touch: () => void) {
  const slide = useSlide().slideNumber
  const attacker = ref<number>()
  const seats = computed(() => room.get(seatsEntry) ?? [])
  /** The first run is the presenter's, so phones only watch until they're invited or one is picked as the attacker. */
  const isOpen = computed(() => room.get(invitedEntry) === slide.value || attacker.value !== undefined)
  const size = computed(() => player.recording.value?.data.size ?? 0)
  /**
   * The state that this window last published. This window handles the phones' actions until another window replaces
   * that state.
   */
  let published: PhoneDemo | undefined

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
    const { recording, scenario } = player
    const isShown = isActive.value && room.leads.value && seats.value.length > 0
    if (!isShown || recording.value === undefined || !player.isCurrent.value) return
    const { click, doubleClick } = scenario.value.presentation
    const acts = [click, doubleClick, 'restart'].flatMap((action) => {
      const label = scenario.value.actions[action]?.label
      return label === undefined || !isActionAllowed(action) ? [] : [[action, label] as const]
    })
    const nodes = buildNodeTimelines(recording.value, scenario.value, nodesIn())
    const changedTimelines = Object.entries(nodes).filter(
      ([node, timeline]) => !matchesSession(nodeTimelineEntry(Number(node)), timeline),
    )
    const phoneDemo: PhoneDemo = {
      slide: slide.value,
      size: size.value,
      acts: Object.fromEntries(acts),
      ...(attacker.value !== undefined && {
        attacker: { phone: attacker.value, acts: { [forgeAction]: strings.room.forge } },
      }),
    }
    if (changedTimelines.length === 0 && matchesSession(phoneDemoEntry, phoneDemo)) return
    for (const [node, timeline] of changedTimelines) room.say(nodeTimelineEntry(Number(node)), timeline)
    published = phoneDemo
    room.say(phoneDemoEntry, published)
  }
  // These entries are deleted when the window that published them closes, so another window has to publish them again.
  const isPublished = computed(() => room.get(phoneDemoEntry) !== undefined)
  watch([isActive, player.recording, player.isCurrent, player.isPlaying, seats, attacker, isPublished], publish, {
    immediate: true,
  })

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
      for (const { node, action } of requested) if (isActionAllowed(action)) perform(action, node)
    },
  )

  function perform(action: string, node: number): void {
    if (action !== forgeAction) return player.perform(action, { node })
    const { packets } = player.recording.value!.data
    const neighbors = new Set(Array.from(packets.to).filter((_, i) => packets.from[i] === node))
    for (const to of [...neighbors].slice(0, maxForgeryTargets))
      player.perform('inject', { from: node, to, message: { type: 'forged' } })
  }

  return {
    seats,
    attacker,
    names: computed(() => buildNodeLabels(isOpen.value ? seats.value : [], size.value)),
    crashRow: (row: number): void => {
      for (const node of new Set(nodesIn(row))) player.perform('crash', { node })
    },
  }
}

const latestActionId = (): number => (room.get(nodeActionsEntry) ?? []).at(-1)?.id ?? 0

const matchesSession = (name: string, value: unknown): boolean =>
  JSON.stringify(value) === JSON.stringify(room.get(name))

// Above these limits, the labels would obscure the network.
const maxNames = 30
const maxMarkers = 80
/** The participants behind this many of the most recent actions are always labeled by name. */
const recentActionCount = 3

/** Labels nodes with participants' names. In a large audience, phones get only a marker unless they acted recently. */
function buildNodeLabels(seats: readonly Seat[], size: number): ReadonlyMap<number, NodeName> {
  const names = new Map<number, NodeName>()
  if (size === 0) return names
  const actors = new Set((room.get(nodeActionsEntry) ?? []).slice(-recentActionCount).map(({ node }) => node))
  const connected = seats.map((seat, i) => ({ ...seat, phone: i + 1 })).filter(({ isHere }) => isHere)
  for (const { name, phone } of connected) {
    const node = nodeForParticipant(phone, size)
    const marker = markerOf(phone)
    const isNamed = name !== '' && (connected.length <= maxNames || actors.has(node))
    if (!isNamed && connected.length > maxMarkers) continue
    const text = isNamed ? `${marker} ${name}` : marker
    const existing = names.get(node)
    names.set(node, { text: existing === undefined ? text : `${existing.text}, ${text}` })
  }
  return names
}
