/** Operates every interactive figure in the book, as a reader would. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { sample } from '../../support/sample.ts'
import { findDefect } from '../../ui/support/drawing.ts'
import { findFigures } from './find-figures.ts'
import { dragTo, operate, Reader, valueOf } from './reader.ts'
import { checkStructure, watchButtons } from './screen-reader.ts'
import { solutions } from './solutions.ts'

const figures = await Promise.all(
  findFigures().map(async (figure) => ({ ...figure, component: (await import(figure.file)).default })),
)
const resetButton = /^(?:Start over|Reset)$/

test('solutions.ts has an entry for each interactive figure, and no others', () => {
  expect(Object.keys(solutions).sort()).toEqual([...new Set(figures.map(({ id }) => id))].sort())
})

test('every interactive figure has a button that starts over', () => {
  const lacking = figures.filter(({ file }) => !/@reset=|>\s*Reset\s*</.test(readFileSync(file, 'utf8')))
  expect(lacking.map(({ id }) => id)).toEqual([])
})

const solved = sample(figures, ({ id }) => id.startsWith('03-gossip/')).filter(({ id }) => id in solutions)

describe.each(solved.map((figure) => [figure.id, figure]))('%s', (id, { component, attributes }) => {
  const { moves, shows, isInstant, nearMiss, ignores } = solutions[id]
  const open = (isPhone = false): Promise<Reader> => Reader.open(component, attributes, isPhone)

  test('reaches its goal with the last move of the solution, keeps a screen reader informed, and then starts over', async () => {
    const reader = await open()
    const firstRender = reader.picture
    expect(reader.text).not.toContain(shows)
    checkStructure(reader)
    const checkButtons = watchButtons(reader)
    expect(findDefect(firstRender)).toBeUndefined()
    let afterFirstMove: string | undefined
    for (const move of moves) {
      const expectNotYet = () => expect(reader.isAtGoal, `at the goal before ${JSON.stringify(move)}`).toBe(false)
      if (typeof move === 'number' && !isInstant) expectNotYet()
      if (typeof move === 'number') expect(findDefect(reader.picture), 'as an animation starts').toBeUndefined()
      await reader.play(move, expectNotYet)
      checkButtons()
      afterFirstMove ??= reader.text
    }
    expect(reader.isAtGoal, reader.text).toBe(reader.hasGoal)
    expect(reader.text, reader.text).toContain(shows)
    expect(findDefect(reader.picture)).toBeUndefined()
    await checkStartOver(reader, firstRender)

    // State that survives a reset may not show until the next move.
    await reader.play(moves[0])
    expect(reader.text, 'the first move, after starting over').toBe(afterFirstMove)
  })

  if (nearMiss !== undefined)
    test('doesn’t count a near miss as its goal', async () => {
      const reader = await open()
      for (const move of nearMiss) await reader.play(move)
      expect(reader.isAtGoal).toBe(false)
      expect(findDefect(reader.picture)).toBeUndefined()
    })

  test('responds to every control on a phone, and then starts over', async () => {
    const reader = await open(true)
    const firstRender = reader.picture
    const silent: string[] = []
    for (const [name, control] of reader.controls) {
      if (resetButton.test(name)) continue
      const isChosen = control.matches('.figure-choice [aria-pressed=true]')
      if (!(await responds(reader, control)) && !isChosen && !ignores?.test(name)) silent.push(name)
      if (control.matches('.figure-choice button') && control.isConnected)
        expect.soft(control.getAttribute('aria-pressed'), `"${name}" is chosen`).toBe('true')
      if (control.matches('[role=slider]'))
        expect.soft(await isDraggable(reader, control), `dragging "${name}"`).toBe(true)
    }
    await checkStartOver(reader, firstRender)

    // An earlier move may have removed a control or made it pointless, so it gets another chance in a fresh figure.
    for (const name of silent) {
      const fresh = await open(true)
      expect.soft(await responds(fresh, fresh.controls.get(name), 1000), `"${name}" changes the figure`).toBe(true)
    }
  })
})

async function responds(reader: Reader, control: Element, waitMs = 0): Promise<boolean> {
  if (!control.isConnected) return false
  const before = reader.picture
  await operate(control)
  await reader.play(waitMs)
  const after = reader.picture
  expect(findDefect(after)).toBeUndefined()
  return after !== before
}

async function isDraggable(reader: Reader, handle: Element): Promise<boolean> {
  const values = new Set<number>()
  for (const position of [-1000, 1000]) {
    await dragTo(handle, position, position)
    values.add(valueOf(handle))
    expect(valueOf(handle)).toBeGreaterThanOrEqual(Number(handle.getAttribute('aria-valuemin')))
    expect(valueOf(handle)).toBeLessThanOrEqual(Number(handle.getAttribute('aria-valuemax')))
    expect(findDefect(reader.picture), 'with the handle at the end of its range').toBeUndefined()
  }
  return values.size > 1
}

async function checkStartOver(reader: Reader, firstRender: string): Promise<void> {
  await reader.play([...reader.controls.keys()].find((each) => resetButton.test(each)))
  expect(reader.picture, 'the figure after starting over').toBe(firstRender)
}
