/**
 * Seeded attacks, as actions of the scenario. The search tries many seeds, and the graded checks use three, so a change
 * to these draws needs a new revision of the lab.
 */
import type { ActionInput, Random, Recorded } from '@peerlab/engine'
import { act } from '@peerlab/engine/judging'
import { slotMs } from '@peerlab/engine/protocols'
import { fullNodeStages, type FullNodeForgery, type FullNodeFork } from '@peerlab/engine/scenarios'

export type Attack = Recorded<ActionInput>

type Recipe = Omit<FullNodeForgery, 'node'>

const firstForger = 5
const forgersPerSlot = 3
const forgingSlots = 12
/** Just after the honest peers' second handshake, and before they deliver that slot's block. */
const firstForgeryAt = 3100
const blockKinds = ['block', 'block', 'post-in-block'] as const
const postKinds = ['post', 'own-post'] as const
const blockFields = ['parent', 'height', 'slot', 'posts', 'signature']
const postFields = ['account', 'slot', 'text', 'signature']
/** Most items are about to appear or have just been accepted. -1 is an orphan, and 20 was downloaded at the start. */
const baseAges = [-1, -1, 0, 0, 0, 0, 1, 1, 2, 2, 20]

/** A result may happen to be valid. The checks leave that to `rules.validate`. */
export function drawForgeries(random: Random, routes: readonly Recipe['route'][]): Attack[] {
  const attacks: Attack[] = []
  for (let slot = 0; slot < forgingSlots; slot++) {
    let recipe: Recipe | undefined
    for (let turn = 0; turn < forgersPerSlot; turn++) {
      // A second copy fools a node that remembers what it has checked, but not the result.
      if (recipe === undefined || !random.chance(0.1)) recipe = drawRecipe(random, random.pick(routes))
      const time = firstForgeryAt + slot * slotMs + turn * 100
      attacks.push(act(time, 'forge', { node: firstForger + attacks.length, ...recipe }))
    }
  }
  return attacks
}

function drawRecipe(random: Random, route: Recipe['route']): Recipe {
  const kinds: readonly Recipe['base'][] = route === 'reply' ? blockKinds : [...blockKinds, ...postKinds]
  const base = random.pick(kinds)
  const baseAge = random.pick(baseAges)
  const similar = base === 'block' ? base : random.pick(postKinds)
  const donor = route !== 'reply' && random.chance(0.1) ? random.pick(kinds) : similar
  // Blocks that are three slots apart have the same signer.
  const donorAge = baseAge > 0 ? 0 : random.pick([1, 1, 3])
  const names = [...(donor === 'block' ? blockFields : postFields), ...(route === 'reply' ? [] : ['id'])]
  // Only a change of signature keeps the item's ID, so that case gets extra weight.
  const fields = random.chance(0.3) ? ['signature'] : random.sample(names, random.pick([0, 1, 1, 1, 1, 1, 2, 3]))
  // A long reply runs into blocks whose slot hasn't come yet.
  const padding = route === 'reply' && { before: random.integer(3), after: random.pick([0, 1, 4]) }
  return { base, baseAge, donor, donorAge, fields, route, ...padding }
}

/** Two forks that lose, tie, or lead for a while, and a crash during or after each. A third crash follows the last reorg. */
export function drawForksAndCrashes(random: Random): Attack[] {
  const forks = [drawFork(random, 14_300, 4), drawFork(random, 28_300, 5)]
  const crashTimes = [
    ...forks.map(({ time }) => time + random.pick([0, 0, 150, 1500])),
    42_300 + random.integer(slotMs),
  ]
  const crashes = crashTimes.map((since) =>
    act(0, 'crash-after-write', { node: 0, since, writes: random.pick([0, 1, 1, 2]), ms: 500 }),
  )
  return [...crashes, ...forks]
}

function drawFork(random: Random, time: number, node: number): Attack {
  const height = heightAt('fork-audit', time)
  const last = random.pick([1 + random.integer(height - 1), 1 + random.integer(10), height, height + 2])
  const length = random.pick([1 + random.integer(last), Math.min(last, 4)])
  // A node has no reason to download a fork that isn't ahead.
  const gossips = last <= height || random.chance(0.5)
  return act(time, 'fork', { node, first: last - length + 1, length, gossips })
}

/** Completes "If …". */
export function describeAttack({ time, input }: Attack): string | undefined {
  if (input.action === 'forge') return describeForgery(time, input.with as FullNodeForgery)
  if (input.action !== 'fork') return undefined
  const { node, first, length } = input.with as FullNodeFork
  const last = first + length - 1
  const lead = last - heightAt('fork-audit', time)
  const outcome = lead === 0 ? 'tied' : lead < 0 ? 'losing' : 'longer'
  return `node ${node} sends a ${outcome} fork (${length === 1 ? `block ${last}` : `blocks ${first} to ${last}`})`
}

function describeForgery(time: number, forgery: FullNodeForgery): string {
  const { node, base, baseAge, donor, donorAge, fields, route, after = 0 } = forgery
  const describeItem = (kind: Recipe['base'], age: number): string => {
    const block = `block ${Math.max(1, heightAt('forgery-audit', time + slotMs) - age)}`
    if (kind === 'block') return block
    if (kind === 'post-in-block') return `the post in ${block}`
    const post = age > 0 ? 'an earlier post' : 'a new post'
    return kind === 'own-post' ? `${post} of its own` : post
  }
  const verb = route === 'reply' ? 'serves' : 'gossips'
  const item = describeItem(base === 'post-in-block' ? 'block' : base, baseAge)
  if (fields.length === 0) return `node ${node} ${verb} ${item}${after > 0 ? ` and the next ${after}` : ''}`
  const copied = `the ${fields.join(' and ')} of ${describeItem(donor, donorAge)}`
  return `node ${node} ${verb} ${item} with ${base === 'post-in-block' ? 'a post that has ' : ''}${copied}`
}

function heightAt(stage: 'fork-audit' | 'forgery-audit', time: number): number {
  return fullNodeStages[stage].audit!.startHeight! + Math.floor(time / slotMs)
}
