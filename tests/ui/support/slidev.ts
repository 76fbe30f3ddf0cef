import { ref } from 'vue'
import { mockModules } from './mock-modules.ts'
import { mockSlide } from './host.ts'

/**
 * Mocks Slidev as if Peerlab's server were serving the deck and slide 1 were active. Returns the state that a test can
 * change.
 */
export function mockSlidev() {
  const clicks = ref(0)
  const isActive = ref(true)
  const isPresenter = ref(true)
  mockSlide({ clicks, isActive, next: () => clicks.value++ })
  mockModules({
    '@slidev/client': {
      useIsSlideActive: () => isActive,
      useNav: () => ({ next: () => clicks.value++, isPresenter, slides: ref([]) }),
      useSlideContext: () => ({ $clicks: clicks, $page: ref(1), $renderContext: ref('slide') }),
    },
    '/ui/room/served.ts': { isServed: true, presentationId: '' },
  })
  return { clicks, isActive, isPresenter }
}
