/** Remembers the slide, chapter, or task that was open last, for the start page's Continue button. */

export interface Place {
  readonly kind: 'slide' | 'chapter' | 'lab'
  /** Relative to the site's root. */
  readonly path: string
  readonly label: string
}

const storageKey = 'peerlab.last-place'

export function saveLastPlace(place: Place): void {
  // A chapter in a lab's drawer is part of that lab.
  if (window !== window.top) return
  try {
    localStorage.setItem(storageKey, JSON.stringify(place))
  } catch {
    // If storage is full or blocked, the start page offers the lecture instead.
  }
}

/** Returns undefined on a first visit, or if the stored value is unreadable. */
export function readLastPlace(): Place | undefined {
  try {
    const place = JSON.parse(localStorage.getItem(storageKey) ?? '{}') as Place
    return typeof place.label === 'string' && /^(?:#|read|practice)\//.test(place.path) ? place : undefined
  } catch {
    return undefined
  }
}
