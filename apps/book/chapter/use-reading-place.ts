import { useEventListener, useResizeObserver } from '@vueuse/core'
import { onBeforeUnmount, onMounted, type Ref } from 'vue'
import { chapters } from 'virtual:course'
import { moduleAddress } from '../addresses.ts'
import { findSection } from '../outline.ts'
import { findTarget, withoutTerm } from '../term-links.ts'

/** A scroll position that survives layout changes: a block of a section, and its distance from the viewport's top. */
interface Place {
  readonly anchor: string
  readonly block: number
  readonly top: number
  /** Which of the block's focusable elements had the focus, or -1. */
  readonly stop?: number
}

/** Browsers limit how often a page may update its history entry. */
const saveDelayMs = 150

const focusable = 'a, button, [tabindex]'

/**
 * Scrolls to the section in the URL, or back to where the reader was before a reload. The browser can't do this itself,
 * because figures and demos change size as they load, and an old link may name a section that has moved.
 */
export function useReadingPlace(article: Readonly<Ref<HTMLElement | undefined>>, id: string): void {
  /** Until the reader scrolls, we keep the place steady while figures above it change size. */
  let held: { readonly scrollY: number; readonly height: number } | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  /** A term stays here while its note, which is outside the article, has the focus. */
  let lastFocused: HTMLElement | undefined

  function restore(): void {
    clearTimeout(timer)
    const { place } = (history.state ?? {}) as { place?: Place }
    const block = place && document.getElementById(place.anchor)?.children[place.block]
    const target = markTarget()
    if (block) {
      scrollBy(0, block.getBoundingClientRect().top - place.top)
      startTabbingAt(stopsIn(block)[place.stop ?? -1] ?? block)
    } else followLink(id, target)
    held = { scrollY, height: article.value!.offsetHeight }
  }

  function onScroll(): void {
    // The browser also scrolls, to compensate for a change in height.
    if (held !== undefined && (scrollY === held.scrollY || article.value!.offsetHeight !== held.height)) return
    held = undefined
    clearTimeout(timer)
    timer = setTimeout(save, saveDelayMs)
  }

  function save(): void {
    if (held !== undefined) return
    const blocks = [...article.value!.children].flatMap((section) => [...section.children])
    const focused = lastFocused !== undefined && isInView(lastFocused) ? lastFocused : null
    const block = blocks.find((each) => each.contains(focused)) ?? blocks.find(isInView)
    if (block === undefined) return
    const section = block.parentElement!
    const place: Place = {
      anchor: section.id,
      block: [...section.children].indexOf(block),
      top: block.getBoundingClientRect().top,
      stop: stopsIn(block).indexOf(focused!),
    }
    history.replaceState({ place }, '')
  }

  onMounted(() => {
    history.scrollRestoration = 'manual'
    // On a slow connection, the reader may be well into the text by now.
    if (scrollY === 0 || isAtTarget()) restore()
    else markTarget()
  })
  useResizeObserver(article, () => {
    if (held !== undefined) restore()
  })
  useEventListener('scroll', onScroll, { passive: true })
  useEventListener('beforeunload', save)
  // This also fires when the reader follows a link to another section.
  useEventListener('popstate', () => {
    ;(document.activeElement as HTMLElement | null)?.blur()
    restore()
  })
  // A reader who operates a figure expects that figure to stay put, rather than the place that they arrived at.
  useEventListener('click', () => {
    held = undefined
    save()
  })
  useEventListener(article, 'focusin', ({ target }) => (lastFocused = target as HTMLElement))
  onBeforeUnmount(() => clearTimeout(timer))
}

const stopsIn = (block: Element): Element[] => [...block.querySelectorAll(focusable)]

function isInView(element: Element): boolean {
  const { top, bottom } = element.getBoundingClientRect()
  return bottom > 0 && top < innerHeight
}

/** Whether the page is still where the browser scrolled it for the URL's fragment. */
function isAtTarget(): boolean {
  const top = document.querySelector(':target')?.getBoundingClientRect().top ?? Infinity
  return Math.abs(top) < innerHeight / 4
}

function readFragment(): string {
  return new URLSearchParams(`id=${location.hash.slice(1)}`).get('id')!
}

/** Marks the element that the URL names, because `:target` doesn't match one that was added after the page loaded. */
function markTarget(): HTMLElement | null {
  const target = findTarget(readFragment())
  document.querySelector('.is-linked')?.classList.remove('is-linked')
  target?.classList.add('is-linked')
  return target
}

function followLink(id: string, linked: HTMLElement | null): void {
  const fragment = readFragment()
  const section = findSection(chapters, id, withoutTerm(fragment))
  if (section !== undefined && section.id !== id) {
    location.replace(`${moduleAddress(section.id)}#${Number(fragment) ? section.anchor : fragment}`)
    return
  }
  const target = linked ?? document.getElementById(section?.anchor ?? '')
  if (target === null || target.matches('.chapter-section:first-child')) return scrollTo(0, 0)
  target.scrollIntoView()
  startTabbingAt(target)
}

/** Otherwise, the first Tab would go to the top of the page. A framed chapter mustn't take the focus from its lab. */
function startTabbingAt(element: Element): void {
  if (window !== top || document.activeElement !== document.body) return
  const isFocusable = element.matches(focusable)
  if (!isFocusable) element.setAttribute('tabindex', '-1')
  ;(element as HTMLElement).focus({ preventScroll: true })
  if (!isFocusable) element.removeAttribute('tabindex')
}
