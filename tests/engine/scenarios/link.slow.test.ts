import { fromLink, isLink, readLink, Run, scenarios, toLink, UnknownParameter, UnknownScenario } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { runSpec } from '../../support/specs.ts'

describe('a run link', () => {
  test('a link round-trips any run spec', () => {
    fc.assert(
      fc.property(runSpec, (spec) => {
        const link = toLink(spec)
        expect(isLink(link)).toBe(true)
        expect(fromLink(link)).toEqual({ ...spec, parameters: { ...spec.parameters } })
        expect(toLink(fromLink(link))).toBe(link)
      }),
      cases(500),
    )
  })

  const playgrounds = ['https://example.org/a/course/#/playground', 'http://192.168.0.7:3030/playground', undefined]
  const manglings: { readonly [name: string]: (link: string) => string } = {
    unchanged: (link) => link,
    'at the end of a sentence': (link) => ` ${link}.`,
    'in angle brackets': (link) => `<${link}>),`,
    'in quotes': (link) => `"${link}".`,
    'HTML-escaped with legacy separators': (link) => link.replaceAll(';', '&amp;'),
    'with percent-encoded separators': (link) => link.replaceAll(';', '%3B'),
    'fully percent-encoded': (link) => encodeURIComponent(link),
    'wrapped in a quoted email reply': (link) => `${link.slice(0, 30)}\r\n> ${link.slice(30)}`,
  }

  test.each(Object.entries(manglings))(
    'a link in either the peerlab: or the URL form is parsed correctly when it arrives %s',
    (_name, change) => {
      fc.assert(
        fc.property(runSpec, fc.constantFrom(...playgrounds), (spec, playground) => {
          // If only the separators get escaped, a value that contains %25, %26, or %3B is ambiguous, so skip those
          // links.
          fc.pre(change('%;') !== '%%3B' || !/%(?:25|26|3B)/.test(toLink(spec)))
          const link = change(toLink(spec, { playhead: 12.5 }, playground))
          expect(isLink(link)).toBe(true)
          expect(readLink(link)).toEqual({ spec, playhead: 12.5 })
        }),
        cases(200),
      )
    },
  )

  test.each([
    'http://localhost:3030/playground#peerlab:gossip?seed=7&size=12',
    'https://example.org/#/playground#peerlab:gossip?seed=7;size=12',
  ])('a link with the legacy playground URL %s is still parsed', (address) => {
    expect(fromLink(address)).toMatchObject({ scenario: 'gossip', seed: 7, parameters: { size: 12 } })
  })

  test("a link that lost its last character still has the original run's fingerprint, so the damage can be detected", () => {
    const link = toLink({ scenario: 'gossip', seed: 7, parameters: { size: 400 } }, { fingerprint: '00ff' })
    expect(readLink(link.slice(0, -1))).toMatchObject({ spec: { parameters: { size: 40 } }, fingerprint: '00ff' })
  })

  test('a link contains only characters that are safe in chat, URL queries, and double-quoted shell strings', () => {
    fc.assert(
      fc.property(runSpec, (spec) => {
        expect(toLink(spec)).toMatch(/^peerlab:[a-z-]+\?[-\w.~@,:%;=]+$/)
      }),
      cases(500),
    )
  })

  test('a link is human-readable, and handwritten variants of it can be parsed', () => {
    const spec = {
      scenario: 'gossip',
      seed: 7,
      lab: '03-gossip',
      parameters: { size: 12, loss: 0.1, style: 'gossip' },
      actions: [
        { time: 250, after: 31, input: { action: 'crash', with: { node: 3 } } },
        { time: 300.5, input: { action: 'heal', with: {} } },
      ],
    }
    const link =
      'peerlab:gossip?seed=7;lab=03-gossip;size=12;loss=0.1;style=gossip' +
      ';do=crash@250%2B31~%7B%22node%22:3%7D;do=heal@300.5~%7B%7D'
    expect(toLink(spec)).toBe(link)
    expect(fromLink(link)).toEqual(spec)
    expect(fromLink(link.replaceAll(';', '&'))).toEqual(spec)
    expect(fromLink('peerlab:gossip?seed=7&do=crash@250+31~{"node":3}')).toEqual({
      scenario: 'gossip',
      seed: 7,
      parameters: {},
      actions: [spec.actions[0]],
    })
  })

  test("a link reproduces the original run's fingerprint, including its actions", () => {
    const run = new Run({ scenario: 'gossip', seed: 3, parameters: { size: 30, loss: 0.2, style: 'gossip' } })
    run.finish({ until: 120 })
    run.perform('crash', { node: 4 })
    run.finish({ until: 1500 })
    run.perform('publish', { node: 5 })
    run.finish()
    const again = new Run(fromLink(toLink(run.spec)))
    again.finish()
    expect(again.session.simulation.fingerprint).toBe(run.session.simulation.fingerprint)
    expect(again.world.measures()).toEqual(run.world.measures())
  })

  test('a link carries the playhead, fingerprint, engine version, and lab code hash', () => {
    const spec = { scenario: 'gossip', seed: 1, parameters: {}, actions: [] }
    const notes = { playhead: 123.456, fingerprint: '0123456789abcdef', code: 'a1b2c3' }
    const { version, ...read } = readLink(toLink(spec, notes))
    expect(read).toEqual({ spec, ...notes })
    expect(version).toMatch(/^\d+\.\d+\.\d+/)
    expect(readLink(toLink(spec))).toEqual({ spec })
  })

  test("a link can't be created for an unknown parameter or scenario", () => {
    expect(() => toLink({ scenario: 'gossip', seed: 1, parameters: { sise: 3 } })).toThrow(UnknownParameter)
    expect(() => toLink({ scenario: 'gosip', seed: 1 })).toThrow(UnknownScenario)
  })
})

test.each([
  'peerlab:gossip?seed=7;size=12&utm_source=news&utm_medium=email',
  'peerlab:gossip?utm_source=news&seed=7;size=12',
  'peerlab:gossip?seed=7;size=12?fbclid=IwAR_1-x',
  'peerlab:gossip?seed=7%3Bsize%3D12&fbclid=IwAR_1-x).',
  'peerlab:gossip/?seed=7;size=12&ref=blog.example.org',
  'https://example.org/slides.html?gclid=1#/playground/gossip?seed=7;size=12',
])('ignores the tracking parameters in %s', (link) => {
  expect(fromLink(link)).toEqual({ scenario: 'gossip', seed: 7, parameters: { size: 12 }, actions: [] })
})

describe('an invalid run link', () => {
  test.each<[string, string, string]>([
    [
      'an unrelated URL',
      'https://example.org/?seed=1',
      '"https://example.org/?seed=1" is not a link to a run; expected a link that starts with peerlab:',
    ],
    ['an empty string', '', '"" is not a link to a run'],
    [
      'a missing scenario',
      'peerlab:',
      `there is no scenario ""; available: ${scenarios.map(({ id }) => id).join(', ')}`,
    ],
    ['an unknown scenario', 'peerlab:gosip?seed=1', 'there is no scenario "gosip"'],
    ['a prototype property as the scenario', 'peerlab:constructor?seed=1', 'there is no scenario "constructor"'],
    ['a missing seed', 'peerlab:gossip?size=10', "the link's seed is undefined; it must be a non-negative integer"],
    ['a missing query', 'peerlab:gossip', "the link's seed is undefined"],
    ['an empty seed', 'peerlab:gossip?seed=', "the link's seed is NaN"],
    ['a non-numeric seed', 'peerlab:gossip?seed=seven', "the link's seed is NaN"],
    ['a negative seed', 'peerlab:gossip?seed=-1', "the link's seed is -1"],
    ['a fractional seed', 'peerlab:gossip?seed=1.5', "the link's seed is 1.5"],
    [
      'a seed beyond the safe integer range',
      'peerlab:gossip?seed=9007199254740993',
      "the link's seed is 9007199254740992",
    ],
    [
      'an unknown parameter',
      'peerlab:gossip?seed=1&sise=3',
      'gossip has no parameter "sise"; available: size, topology',
    ],
    ['a prototype property as a parameter', 'peerlab:gossip?seed=1&__proto__=3', 'gossip has no parameter "__proto__"'],
    ['an out-of-range value', 'peerlab:gossip?seed=1&size=1', 'size is 1; it must be an integer from 2 to 1000000'],
    ['an empty value', 'peerlab:gossip?seed=1&size=', 'size is ""; it must be an integer'],
    ['a field without a value', 'peerlab:gossip?seed=1&size', 'size is ""; it must be an integer'],
    ['an unknown choice', 'peerlab:gossip?seed=1&style=shout', 'style is "shout"; it must be one of flood, push'],
    ['an invalid escape', 'peerlab:gossip?seed=1&style=pu%sh', 'the link\'s style has an invalid % escape in "pu%sh"'],
    ['a truncated escape', 'peerlab:gossip?seed=1&lab=%', 'the link\'s lab has an invalid % escape in "%"'],
    [
      'an action without a time',
      'peerlab:gossip?seed=1&do=crash',
      'the link has an invalid action do="crash"; the format is action@time~{…}',
    ],
    [
      'a non-numeric action time',
      'peerlab:gossip?seed=1&do=crash@soon~{}',
      'the link has an invalid action do="crash@soon~{}"',
    ],
    ['an action time with two decimal points', 'peerlab:gossip?seed=1&do=crash@1.2.3~{}', 'invalid time "1.2.3"'],
    [
      'a negative action time',
      'peerlab:gossip?seed=1&do=crash@-5~{}',
      'the link has an invalid action do="crash@-5~{}"',
    ],
    [
      'an invalid event number',
      'peerlab:gossip?seed=1&do=crash@5+x~{}',
      'the link has an invalid action do="crash@5+x~{}"',
    ],
    [
      'an array as action arguments',
      'peerlab:gossip?seed=1&do=crash@5~[1]',
      'the link has invalid action arguments "[1]"; they must be a JSON object',
    ],
    ['truncated action arguments', 'peerlab:gossip?seed=1&do=crash@5~{"node"', 'they must be a JSON object'],
    ['null action arguments', 'peerlab:gossip?seed=1&do=crash@5~null', 'they must be a JSON object'],
    ['a non-numeric playhead', 'peerlab:gossip?seed=1&at=now', 'invalid time "now"'],
  ])('throws a descriptive RangeError for %s', (_name, link, message) => {
    expect(() => fromLink(link)).toThrow(RangeError)
    expect(() => fromLink(link)).toThrow(message)
  })

  test.each<[string, string, string]>([
    ['an unknown action', 'do=explode@5~{}', 'gossip has no action "explode"; available: publish, crash'],
    ['a prototype property as an action', 'do=constructor@5~{}', 'gossip has no action "constructor"'],
    [
      'an action with an unknown argument',
      'do=crash@5~{"who":3}',
      'gossip: crash has no parameter "who"; available: node',
    ],
    ['an out-of-range argument', 'do=crash@5~{"node":-1}', 'node is -1; it must be an integer from 0'],
    [
      "a node index beyond the run's size",
      'size=10&do=crash@5~{"node":10}',
      'crash: node is 10; it must be a node index from 0 to 9',
    ],
    [
      'a prototype property as an argument',
      'do=crash@5~{"__proto__":{"node":1}}',
      'gossip: crash has no parameter "__proto__"',
    ],
  ])('throws before the run starts for %s', (_name, fields, message) => {
    expect(() => new Run(fromLink(`peerlab:gossip?seed=1&${fields}`))).toThrow(message)
  })

  test('parsing arbitrary text as a link never throws anything but a RangeError', () => {
    const pieces = fc.constantFrom(
      'peerlab:',
      'gossip',
      'hello',
      '?',
      '&',
      '=',
      '%',
      '%7B',
      '~',
      '@',
      '+',
      'seed',
      'seed=1',
      'size=',
      'do=',
      'crash',
      '{}',
      '{"node":1}',
      'at=',
      '1',
      '.',
      '-',
      '__proto__',
      'é',
      '\u{1F600}',
      '\ud800',
      '\0',
      ' ',
    )
    const text = fc.oneof(
      fc.array(pieces, { maxLength: 12 }).map((list) => `peerlab:gossip?seed=1&${list.join('')}`),
      fc.array(pieces, { maxLength: 12 }).map((list) => list.join('')),
      fc.tuple(runSpec, fc.nat(400)).map(([spec, end]) => toLink(spec).slice(0, end)),
      fc.tuple(runSpec, fc.nat(400), pieces).map(([spec, at, piece]) => {
        const link = toLink(spec)
        return link.slice(0, at) + piece + link.slice(at + 1)
      }),
    )
    fc.assert(
      fc.property(text, (link) => {
        try {
          const spec = fromLink(link)
          expect(scenarios.map(({ id }) => id)).toContain(spec.scenario)
          expect(Number.isSafeInteger(spec.seed)).toBe(true)
        } catch (error) {
          expect(error).toBeInstanceOf(RangeError)
        }
      }),
      cases(2000),
    )
  })
})
