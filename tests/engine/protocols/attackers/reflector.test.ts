import type { Host } from '@peerlab/engine'
import { Reflector, type Query } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { fc } from '../../../support/fast-check.ts'
import { query, Reflection } from '../../../support/reflection.ts'

describe('Reflector', () => {
  test('responds to the spoofed source address instead of the real sender', () => {
    const reflection = new Reflection({ factor: 10 }).ask([query], 2)
    expect(reflection.answers[0]).toEqual([])
    expect(reflection.answers[2]!.length).toBeGreaterThan(0)
    expect(new Reflection({ factor: 10 }).ask([query], 0).answers[0]!.length).toBeGreaterThan(0)
  })

  test('the response is larger than the query by the configured amplification factor, give or take one small packet', async () => {
    await fc.assert(
      fc.property(fc.double({ min: 1, max: 600, noNaN: true }), fc.integer({ min: 1, max: 5 }), (factor, count) => {
        const reflection = new Reflection({ factor }).ask(Array<typeof query>(count).fill(query), 2)
        expect(reflection.factorTo(2)).toBeLessThanOrEqual(factor)
        expect(reflection.factorTo(2)).toBeGreaterThan(factor - 0.3)
      }),
    )
  })

  test('enforces the amplification limit until the client echoes a valid token', () => {
    const reflection = new Reflection({ factor: 50, limit: 3 }).ask([query, query, query], 0)
    expect(reflection.factorTo(0)).toBeLessThanOrEqual(3)
    expect(reflection.factorTo(0)).toBeGreaterThan(2.9)
    const { token } = reflection.answers[0]![0]!
    const validated: Query = { ...query, token }
    reflection.ask([validated], 0)
    // Only the last of the four queries got a full response.
    expect(reflection.factorTo(0)).toBeGreaterThan((3 * 3 + 45) / 4)
    const guessed: Query = { ...query, token: (token + 1) % 2 ** 32 }
    const wrong = new Reflection({ factor: 50, limit: 3 }).ask([query, guessed], 0)
    expect(wrong.factorTo(0)).toBeLessThanOrEqual(3)
  })

  test("reports malformed queries and doesn't respond to them", () => {
    for (const bad of [
      { type: 'hello' },
      { type: 'query' },
      { type: 'query', payload: 'x' },
      { ...query, token: 'x' },
    ]) {
      const reflection = new Reflection({ factor: 10 }).ask([bad], 2)
      expect(reflection.reports).toEqual(['malformed'])
      expect(reflection.answers.flat()).toEqual([])
    }
  })

  test('rejects an out-of-range factor or limit', () => {
    expect(() => new Reflector({} as Host, { factor: -1 })).toThrow('factor is -1')
    expect(() => new Reflector({} as Host, { factor: 1, limit: NaN })).toThrow('limit is NaN')
  })
})
