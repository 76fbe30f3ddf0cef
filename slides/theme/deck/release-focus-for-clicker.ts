import { useEventListener } from '@vueuse/core'
import { overlaySelector } from '../../../ui/page/use-keys.ts'

const textFields = 'textarea, input:is(:not([type]), [type=text], [type=search], [type=number])'
/** A button with a `tabindex` belongs to a group in which the arrows move the focus. */
const controlsWithoutArrows = 'input[type=checkbox], button:not([tabindex]), a, [role=dialog]'
const regionsWithArrows = '.demo-control, [data-keeps-focus]'

/**
 * Takes a clicker's keys away from the focused control. Slidev ignores keys while a field or a button has the focus, and
 * some panels stop them, so we blur the control and repeat the key on the page.
 */
export function releaseFocusForClicker(): void {
  /** What the pointer has pressed since the last key. */
  let clicked: EventTarget | null = null

  function onKey(event: KeyboardEvent): void {
    const { key, code, shiftKey, target } = event
    const isClicked = target === clicked
    clicked = null
    if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing || target === document.body) return
    if (!(target instanceof HTMLElement || target instanceof SVGElement) || !isForDeck(key, target, isClicked)) return
    event.preventDefault()
    event.stopImmediatePropagation()
    target.blur()
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key, code, shiftKey, bubbles: true, cancelable: true }))
  }

  useEventListener('pointerdown', ({ target }) => (clicked = target), { capture: true })
  useEventListener('keydown', onKey, { capture: true })
}

function isForDeck(key: string, control: Element, isClicked: boolean): boolean {
  if (key === 'PageDown' || key === 'PageUp') return true
  if (key === 'Escape') return control.matches('button, a') && document.querySelector(overlaySelector) !== null
  // Up and Down change a count, but it has no use for the other keys that clickers send.
  if (control.matches('[inputmode=numeric]')) return /^(?:[ b.]|ArrowLeft|ArrowRight)$/i.test(key)
  if (!key.startsWith('Arrow')) return false
  if (control.matches(textFields)) return (control as HTMLInputElement).value === ''
  // A list keeps the focus if it's closed without a change.
  if (control.matches('select')) return isClicked
  return control.matches(controlsWithoutArrows) && control.closest(regionsWithArrows) === null
}
