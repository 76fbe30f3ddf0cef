import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { ref } from 'vue'
import { chapterEntry } from '../../../../stage/protocol/messages.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { settle } from '../../../ui/support/page.ts'
import { joinRoom } from '../../../ui/support/room.ts'

test("the participants' summary lists a module that was shown only if it has a chapter", async () => {
  const courseModules = [
    { id: 'deck-only', title: 'Deck only', hasChapter: false },
    { id: 'gossip', title: 'Gossip' },
  ]
  const slides = ref(courseModules.map(({ id }) => ({ meta: { slide: { frontmatter: { module: id } } } })))
  const nav = { slides, currentSlideNo: ref(1), isPrintMode: ref(false) }
  mockModules({ '@slidev/client': { useNav: () => nav }, '/slides/modules.ts': { courseModules } })
  const { room } = await joinRoom()
  mount((await import('../../../../slides/theme/overlays/SessionTracker.vue')).default)
  nav.currentSlideNo.value = 2
  await settle()
  expect(courseModules.map(({ id }) => room.get(chapterEntry(id)))).toEqual([undefined, 'Gossip'])
})
