import { useEventListener, useResizeObserver } from '@vueuse/core'
import { type Ref } from 'vue'

/** Font sizes in pixels. The smaller ones only keep long code whole. */
const sizes = [24, 22, 20, 19, 18, 17, 16, 15, 14, 13, 12, 11, 10]

/** Returns an excerpt's lines, except those that a line range hides. */
export function shownLines(code: Element): HTMLElement[] {
  return [...code.querySelectorAll<HTMLElement>('.line:not(.slidev-code-dishonored)')]
}

/** Removes each excerpt's common indentation, and picks the largest font size at which all the code in `box` fits. */
export function useFittedCode(box: Readonly<Ref<HTMLElement | undefined>>): void {
  function fit(): void {
    const element = box.value
    // A preloaded slide has no size until it's shown.
    if (!element || element.offsetWidth === 0) return
    const excerpts = [...element.querySelectorAll<HTMLElement>('.slidev-code')]
    for (const excerpt of excerpts) {
      const indents = shownLines(excerpt).map(({ textContent }) => textContent.search(/\S/))
      const indent = Math.min(...indents.filter((each) => each >= 0))
      const longest = Math.max(...shownLines(excerpt).map(({ textContent }) => textContent.length))
      excerpt.style.setProperty('--code-indent', String(indent))
      element.style.setProperty('--code-columns', String(longest - indent))
    }
    for (const size of sizes) {
      element.style.setProperty('--code-size', `${size}px`)
      if (![element, ...excerpts].some(overflows)) return
    }
  }
  useResizeObserver(box, fit)
  useEventListener(document.fonts, 'loadingdone', fit)
}

function overflows({ scrollWidth, clientWidth, scrollHeight, clientHeight }: HTMLElement): boolean {
  return scrollWidth > clientWidth || scrollHeight > clientHeight
}
