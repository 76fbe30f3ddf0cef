import {
  nodeActionsEntry,
  demoAssignmentEntry,
  invitedEntry,
  slidePositionEntry,
  phoneDemoEntry,
  nodeTimelineEntry,
  type NodeAction,
  type DemoAssignment,
  type Participant,
} from '../protocol/messages.ts'
import { nodeForParticipant } from '../protocol/node-for-participant.ts'
import type { Phone } from './phones.ts'
import type { Room } from '../session/room.ts'
import { RejectedRequestError } from '../http/parse-request.ts'

/** Older actions can be dropped, because the presenter's window has already applied them. */
const maxRecentActions = 50

/** Maps each phone to a node in the current demo, so that participants can watch and control their own node. */
export class PhoneNodes {
  readonly #room: Room
  /** Increases with each run, which prompts every phone to refetch its node. */
  #version = 0
  #recentActions: readonly NodeAction[] = []
  /** Maps a participant's number to the last run version in which they acted. */
  readonly #lastActedVersion = new Map<number, number>()

  constructor(room: Room) {
    this.#room = room
    room.watch(phoneDemoEntry, (demo) => {
      const assignment = demo && {
        slide: demo.slide,
        size: demo.size,
        showsTags: demo.showsTags,
        version: ++this.#version,
      }
      room.publishEntry(demoAssignmentEntry, assignment satisfies DemoAssignment | null)
    })
  }

  /** Returns a participant's node, or undefined if the current slide has no demo. */
  of({ number }: Phone): Participant['node'] {
    const place = this.#room.get(slidePositionEntry)
    const demo = this.#room.get(phoneDemoEntry)
    if (demo === undefined || demo.slide !== place?.slide) return undefined
    const { size, acts, attacker } = demo
    const node = nodeForParticipant(number, size)
    return {
      number: node,
      moments: this.#room.get(nodeTimelineEntry(node)) ?? [],
      acts: attacker?.phone === number ? { ...acts, ...attacker.acts } : acts,
    }
  }

  /**
   * Forwards a participant's action to the presenter's window. The action triggers a new run, after which the
   * participant can act again.
   */
  act(phone: Phone, action: string): void {
    const node = this.of(phone)
    if (node === undefined || !Object.hasOwn(node.acts, action))
      throw new RejectedRequestError("That action isn't available right now.")
    // The presenter has already picked the volunteer attacker, who therefore needs no invitation.
    const { slide, attacker } = this.#room.get(phoneDemoEntry)!
    if (this.#room.get(invitedEntry) !== slide && attacker?.phone !== phone.number)
      throw new RejectedRequestError("The presenter hasn't invited the audience to change this demo yet.")
    if (this.#lastActedVersion.get(phone.number) === this.#version)
      throw new RejectedRequestError('Your previous action is still pending. Try again once it appears in the demo.')
    this.#lastActedVersion.set(phone.number, this.#version)
    const id = (this.#recentActions.at(-1)?.id ?? 0) + 1
    this.#recentActions = [...this.#recentActions, { id, node: node.number, action }].slice(-maxRecentActions)
    this.#room.publishEntry(nodeActionsEntry, this.#recentActions)
  }
}
