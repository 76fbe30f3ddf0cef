import type { ObjectDirective } from 'vue'

const observers = new WeakMap<Element, MutationObserver>()

/**
 * Makes the buttons inside an element a single tab stop (a roving tabindex). The arrow keys, Home, and End move among
 * them. If the focused button disappears, the one that takes its place gets the focus.
 */
export const vOneTabStop: ObjectDirective<HTMLElement> = {
  mounted(group) {
    let buttons: HTMLElement[] = []
    let focused: HTMLElement | undefined

    function update(): void {
      const previousIndex = buttons.findIndex((button) => button === focused)
      buttons = [...group.querySelectorAll<HTMLElement>('button:not([disabled]), [role=button]')]
      if (focused !== undefined && !buttons.includes(focused)) {
        focused = buttons[previousIndex] ?? buttons.at(-1)
        if (document.activeElement === document.body) focused?.focus({ preventScroll: true })
      }
      for (const button of buttons) button.setAttribute('tabindex', button === (focused ?? buttons[0]) ? '0' : '-1')
    }

    group.addEventListener('focusin', ({ target }) => {
      focused = buttons.find((button) => button === target) ?? focused
      update()
    })
    group.addEventListener('keydown', (event) => {
      const from = buttons.findIndex((button) => button === event.target)
      const to = indexAfter(event, from)
      if (from < 0 || to === undefined) return
      event.preventDefault()
      buttons.at(to % buttons.length)!.focus()
    })

    // The `updated` hook would miss the buttons that a child component adds or disables.
    const observer = new MutationObserver(update)
    observer.observe(group, { childList: true, subtree: true, attributeFilter: ['disabled'] })
    observers.set(group, observer)
    update()
  },
  beforeUnmount: (group) => observers.get(group)?.disconnect(),
}

function indexAfter({ key, altKey, ctrlKey, metaKey }: KeyboardEvent, index: number): number | undefined {
  if (altKey || ctrlKey || metaKey) return undefined
  const previous = index - 1
  const next = index + 1
  return { ArrowLeft: previous, ArrowUp: previous, ArrowRight: next, ArrowDown: next, Home: 0, End: -1 }[key]
}
