import { vi } from 'vitest'
import { nextTick } from 'vue'
import { settle } from './page.ts'

/**
 * Replaces `IntersectionObserver`, which happy-dom never notifies. Returns a function that moves every observed element
 * into or out of view. If it's given several visibility values, they arrive in one callback, as they do on a busy page.
 */
export function mockViewport(): (...isVisible: boolean[]) => Promise<void> {
  const callbacks = new Map<object, (entries: object[]) => void>()
  vi.stubGlobal('IntersectionObserver', function (callback: (entries: object[]) => void) {
    const observer = {
      observe: () => void callbacks.set(observer, callback),
      disconnect: () => void callbacks.delete(observer),
    }
    return observer
  })
  return async (...isVisible) => {
    await nextTick() // A component starts observing one tick after it mounts.
    for (const callback of callbacks.values()) callback(isVisible.map((isIntersecting) => ({ isIntersecting })))
    await settle()
  }
}

/** Replaces `requestAnimationFrame`. Returns a function that renders one frame, 100 ms after the previous one. */
export function mockFrames(): () => Promise<void> {
  const pending = new Map<number, FrameRequestCallback>()
  let lastId = 0
  let nowMs = 0
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs)
  vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) => {
    pending.set(++lastId, callback)
    return lastId
  })
  vi.stubGlobal('cancelAnimationFrame', (id: number) => pending.delete(id))
  return async () => {
    const callbacks = Array.from(pending.values())
    pending.clear()
    nowMs += 100
    for (const callback of callbacks) callback(nowMs)
    await settle()
  }
}
