import { useEventListener } from '@vueuse/core'
import { shallowRef, type Ref } from 'vue'

const pageKeys = ['PageUp', 'PageDown']
const movementKeys = [...pageKeys, 'Home', 'End', 'ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight']

/**
 * Keeps the page from scrolling away from a figure's control while the reader operates it with the keyboard. After a
 * click, the keys still scroll, because that reader expects to read on.
 */
export function useFigureKeys(article: Readonly<Ref<HTMLElement | undefined>>): void {
  const control = shallowRef<HTMLElement>()
  useEventListener(article, 'focusin', (event) => {
    const target = event.target as HTMLElement
    const isControl = target.matches('button, input, [tabindex="0"]:not(pre)')
    const isInFigure = target.closest('.chapter-figure, .chapter-demo') !== null
    control.value = isControl && isInFigure && target.matches(':focus-visible') ? target : undefined
  })
  // We listen on the control itself, because the parts of a demo stop their keys from bubbling.
  useEventListener(control, 'keydown', (event) => {
    const isModified = event.altKey || event.ctrlKey || event.metaKey
    if (!isModified && scrollKeysOf(control.value!).includes(event.key)) event.preventDefault()
  })
}

/** Returns the keys that scroll the page because the browser has no other use for them on this control. */
function scrollKeysOf(control: Element): readonly string[] {
  if (control.matches('[type=range]')) return [' ']
  if (control.matches('button, [type=checkbox]')) return movementKeys
  return control.matches('input') ? pageKeys : [...movementKeys, ' ']
}
