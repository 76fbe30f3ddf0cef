/** Checks that a figure gives a keyboard and a screen reader what it gives a mouse and a pair of eyes. */
import { expect } from 'vitest'
import type { Reader } from './reader.ts'

const maxTabStops = 8

export function checkStructure({ root, controls }: Reader): void {
  const all = [...controls.values()]
  const stops = all.filter((control) => control.getAttribute('tabindex') !== '-1')
  expect.soft(stops.length, 'tab stops').toBeLessThanOrEqual(maxTabStops)
  const ambiguous = [...controls.keys()].filter((name) => /^$| #\d+$/.test(name))
  expect.soft(ambiguous, 'controls without a name of their own').toEqual([])
  const hidden = [...controls].filter(([, control]) => control.closest('[role=img], [aria-hidden=true]'))
  expect
    .soft(
      hidden.map(([name]) => name),
      'controls that a screen reader can’t see',
    )
    .toEqual([])
  expect.soft(root.querySelectorAll('.live-picture > svg:not([aria-label])').length, 'unnamed pictures').toBe(0)
  expect.soft(root.querySelector('[role=status]')?.textContent, 'the status line').toBeTruthy()
}

/**
 * A screen reader reads a button's name and skips its contents. So the returned check fails if a button's text or
 * colors have changed since the previous check, and its name and state haven't.
 */
export function watchButtons({ root }: Reader): () => void {
  const previous = new Map<Element, { drawn: string; spoken: string }>()
  function check(): void {
    const silent: string[] = []
    for (const button of root.querySelectorAll('[role=button]')) {
      const tones = ['good', 'bad', 'second', 'special'].filter((tone) =>
        new RegExp(`(?:fill|tone)-${tone}\\b`).test(button.innerHTML),
      )
      const drawn = [button.textContent, ...tones].join()
      const spoken = ['label', 'pressed', 'disabled'].map((name) => button.getAttribute(`aria-${name}`)).join(' ')
      const before = previous.get(button)
      if (before?.spoken === spoken && before.drawn !== drawn) silent.push(spoken)
      previous.set(button, { drawn, spoken })
    }
    expect.soft(silent, 'buttons that changed without a new `state`').toEqual([])
  }
  check()
  return check
}
