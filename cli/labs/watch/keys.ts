import { emitKeypressEvents, type Key } from 'node:readline'
import type { ReadStream } from 'node:tty'
import type { Output } from '../../shared/output.ts'

export const controlC = '\u0003'
export const controlZ = '\u001a'
const controlD = '\u0004'

/** A busy process may read a few typed keys at once. More than that is a paste that the terminal didn't bracket. */
const maxKeysPerRead = 3

/**
 * Calls `onKey` for each keypress, normalized by {@link toLatinKeys}, and ignores pasted text. Returns a function that
 * stops listening. Does nothing if the input isn't a terminal.
 */
export function onKeys(input: ReadStream, onKey: (key: string) => void): () => void {
  if (!input.isTTY) return () => undefined
  const pending: string[] = []
  let isPasting = false
  const onKeypress = (text: string | undefined, { name }: Key): void => {
    if (name === 'paste-start') isPasting = true
    // Ctrl+C has to work even if the end of a paste never arrives.
    if (name === 'paste-end' || text === controlC) isPasting = false
    if (text !== undefined && !isPasting) pending.push(toLatinKeys(text))
  }
  const afterRead = (): void => {
    if (pending.length <= maxKeysPerRead) for (const key of pending) onKey(key)
    else if (pending.includes(controlC)) onKey(controlC)
    pending.length = 0
  }
  emitKeypressEvents(input)
  input.setRawMode(true)
  input.resume()
  input.on('keypress', onKeypress)
  input.on('data', afterRead) // Runs after readline's listener, which emits the keypresses.
  return () => {
    pending.length = 0
    input.off('keypress', onKeypress)
    input.off('data', afterRead)
    input.setRawMode(false)
    input.pause()
  }
}

const latin = 'qwertyuiopasdfghjklzxcvbnm'
/** The characters on the same keys in the Russian, Ukrainian, and Greek layouts. */
const layouts = ['йцукенгшщзфывапролдячсмить', 'йцукенгшщзфівапролдячсмить', ';ςερτυθιοπασδφγηξκλζχψωβνμ']

/**
 * Maps each letter to the lowercase QWERTY letter on the same key, so `К` becomes `r`. Other characters are unchanged.
 */
export function toLatinKeys(text: string): string {
  const letters = Array.from(text.toLowerCase(), (letter) => {
    const layout = layouts.find((each) => each.includes(letter))
    return layout === undefined ? letter : latin[layout.indexOf(letter)]!
  })
  return letters.join('')
}

/** The digits work in every keyboard layout. */
export const keyAliases: ReadonlyMap<string, string> = new Map(
  Object.entries({ 1: 'h', 2: 'r', 3: 'q', '\r': 'r', ' ': 'm', [controlC]: 'q', [controlD]: 'q' }),
)

export interface KeyLabel {
  readonly key: string
  readonly label: string
  /** Used if the full labels don't fit on one line. */
  readonly shortLabel?: string
}

/** Lists the keys on as few lines as possible. */
export function keyLines(actions: readonly KeyLabel[], out: Output): string[] {
  const gap = '   '
  const isTight = actions.map(({ key, label }) => `${key} ${label}`).join(gap).length > out.columns
  const lines: string[] = []
  for (const { key, label, shortLabel = label } of actions) {
    const item = `${key} ${isTight ? shortLabel : label}`
    const fits = lines.length > 0 && (lines.at(-1) + gap + item).length <= out.columns
    lines.push(fits ? lines.pop() + gap + item : item)
  }
  return lines.map(out.dim)
}
