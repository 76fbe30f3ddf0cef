import { expect, onTestFinished, test, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { keepTitle } from '../../../../slides/theme/deck/keep-title.ts'

test.each(['start', 'decks'])(
  'the tab drops the plan’s title on the %s page, and regains it on a slide',
  async (page) => {
    const observe = vi.spyOn(MutationObserver.prototype, 'observe')
    onTestFinished(() => observe.mock.contexts.forEach((observer) => observer.disconnect()))
    const routes = [page, 'play'].map((name) => ({ name, path: `/${name}`, component: {} }))
    const router = createRouter({ history: createMemoryHistory(), routes })
    document.title = 'Peerlab'
    keepTitle(router, 'Peerlab in one hour')
    await router.push({ name: page })
    expect(document.title).toBe('Peerlab')
    await router.push({ name: 'play' })
    expect(document.title).toBe('Peerlab in one hour')
  },
)
