/** What the views of `chain-sync` show about each peer. */
import type { Millis } from '@peerlab/engine'
import type { ChainSyncHistory, RangeRequest } from '@peerlab/engine/scenarios'

type Peer = ChainSyncHistory['peers'][number]

export interface Activity {
  readonly kind: NonNullable<RangeRequest['reply']>['kind'] | 'unserved'
  readonly from: Millis
  readonly to: Millis
}

export const fills = { best: 'fill-good', fork: 'fill-special', forged: 'fill-bad' }

const roleNames = {
  honest: 'Honest',
  fork: 'On a fork',
  impostor: 'Impostor',
  staller: 'Stalls',
  boaster: 'Boasts',
  forger: 'Forges',
  silent: 'Silent',
}

export function peerName({ role, rate }: Pick<Peer, 'role' | 'rate'>): string {
  return role === 'honest' ? `${rate / 1000} kB/s` : roleNames[role]
}

/** The honest peers come first, from the fastest to the slowest. */
export function sortPeers(peers: readonly Peer[]): Peer[] {
  const roles = Object.keys(roleNames)
  return [...peers].sort((a, b) => roles.indexOf(a.role) - roles.indexOf(b.role) || b.rate - a.rate)
}

/** Lists what a peer has done by `now`. A refused request lasts until the rate limit would allow it. */
export function listActivities(requests: readonly RangeRequest[], now: Millis): Activity[] {
  return requests
    .filter(({ sentAt }) => sentAt < now)
    .map(({ sentAt: from, reply }): Activity => {
      if (reply === undefined || reply.time > now) return { kind: 'unserved', from, to: now }
      const isEmpty = reply.kind !== 'busy' && reply.count === 0
      return { kind: isEmpty ? 'unserved' : reply.kind, from, to: Math.min(now, reply.time + (reply.retryMs ?? 0)) }
    })
}

/** Returns the time that no activity covers. They must be sorted by start, and may overlap. */
export function idleTime(activities: readonly Activity[], now: Millis): Millis {
  let idleMs = 0
  let activeUntil = 0
  for (const { from, to } of activities) {
    idleMs += Math.max(0, from - activeUntil)
    activeUntil = Math.max(activeUntil, to)
  }
  return idleMs + now - activeUntil
}
