import { RateLimiter, type RateVerdict } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'

/** Sends `count` packets from one peer, `gap` ms apart, and returns the verdicts. */
function send(limiter: RateLimiter, peer: number, count: number, gap = 0, start = 0): RateVerdict[] {
  return Array.from({ length: count }, (_, i) => limiter.judge(peer, start + i * gap))
}

const allowed = (verdicts: readonly RateVerdict[]): number => verdicts.filter((each) => each === 'allowed').length

const slow = { burst: 5, tokens: 1, per: 1000 }

describe('a per-peer rate limit', () => {
  test('throttles a flooding peer without affecting the others', () => {
    const limiter = new RateLimiter({ perPeer: slow })
    const flood = send(limiter, 666, 1000)
    expect(allowed(flood)).toBe(5)
    expect(flood.at(-1)).toBe('peer-limit')
    for (let peer = 0; peer < 10; peer++) expect(allowed(send(limiter, peer, 5))).toBe(5)
    expect(limiter.account(666)).toEqual({ allowed: 5, refused: 995 })
  })

  test('spoofed source addresses bypass the per-peer limit, and block honest new peers once maxPeers addresses are tracked', () => {
    const limiter = new RateLimiter({ perPeer: slow, maxPeers: 100 })
    limiter.judge(-1, 0)
    const verdicts = Array.from({ length: 1000 }, (_, spoofed) => limiter.judge(spoofed, 0))
    expect(allowed(verdicts)).toBe(99)
    expect(limiter.judge(5000, 0)).toBe('too-many-peers')
    expect(limiter.peers).toBe(100)
    expect(limiter.judge(-1, 0)).toBe('allowed')
  })

  test('admits new peers at the rate set by the newcomers option, and keeps no state for rejected peers', () => {
    const limiter = new RateLimiter({ perPeer: slow, newcomers: { burst: 2, tokens: 1, per: 1000 } })
    expect(limiter.judge(1, 0)).toBe('allowed')
    for (let spoofed = 100; spoofed < 200; spoofed++) limiter.judge(spoofed, 0)
    expect(limiter.peers).toBe(2)
    expect(limiter.judge(1, 0)).toBe('allowed')
    expect(limiter.judge(2, 0)).toBe('too-many-peers')
    expect(limiter.judge(2, 1000)).toBe('allowed')
  })

  test('the limiter evicts only the peers whose token buckets have refilled', () => {
    const limiter = new RateLimiter({ perPeer: slow, maxPeers: 3 })
    for (const peer of [1, 2, 3]) send(limiter, peer, peer)
    expect(limiter.judge(4, 999)).toBe('too-many-peers')
    expect(limiter.judge(4, 1000)).toBe('allowed') // Peer 1's bucket has refilled.
    expect(limiter.account(1)).toBeUndefined()
    expect(limiter.account(2)?.allowed).toBe(2)
    expect(limiter.peers).toBe(3)
  })

  test('treats a peer as new after forget()', () => {
    const limiter = new RateLimiter({ perPeer: slow })
    send(limiter, 1, 5)
    limiter.forget(1)
    expect(allowed(send(limiter, 1, 20))).toBe(5)
  })

  test('grant() gives extra tokens to one peer without affecting the other peers', () => {
    const limiter = new RateLimiter({ perPeer: slow })
    limiter.grant(1, 0, 100)
    expect(allowed(send(limiter, 1, 200))).toBe(105)
    expect(allowed(send(limiter, 2, 200))).toBe(5)
  })
})

describe('a global rate limit', () => {
  test('honest peers are served during a flood if the global limit is combined with a per-peer limit', () => {
    const limiter = new RateLimiter({ perPeer: slow, overall: { burst: 10, tokens: 10, per: 1000 } })
    let honest = 0
    for (let ms = 0; ms < 10_000; ms++) {
      send(limiter, 666, 10, 0, ms)
      if (ms % 1000 === 500 && limiter.judge(1, ms) === 'allowed') honest++
    }
    expect(honest).toBe(10)
    expect(limiter.account(666)!.allowed).toEqual(5 + 9)
  })

  test("a packet that the global limit rejects doesn't consume its sender's per-peer tokens", () => {
    const limiter = new RateLimiter({ perPeer: slow, overall: { burst: 1, tokens: 1, per: 1000 } })
    expect(send(limiter, 1, 3)).toEqual(['allowed', 'overall-limit', 'overall-limit'])
    expect(send(limiter, 1, 4, 1000, 1000)).toEqual(['allowed', 'allowed', 'allowed', 'allowed'])
  })
})

test('a RateLimiter with no limits allows and counts every packet', () => {
  const limiter = new RateLimiter({})
  expect(allowed(send(limiter, 1, 100))).toBe(100)
  expect(limiter.account(1)).toEqual({ allowed: 100, refused: 0 })
  expect(() => new RateLimiter({ maxPeers: 0 })).toThrow('maxPeers is 0')
})
