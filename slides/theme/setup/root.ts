import { useNav } from '@slidev/client'
import { defineRootSetup } from '@slidev/types'
import { reactive } from 'vue'
import { useRouter } from 'vue-router'
import { preparePdf } from '../deck/prepare-pdf.ts'
import { shownSlides } from '../deck/select-slides.ts'

/** Lets `peerlab export` print the built decks, so that an installed package doesn't need Slidev. */
export default defineRootSetup(() => {
  const nav = useNav()
  if (!nav.isPrintMode.value) return
  const router = useRouter()
  // The dev server has no list of slides, and Slidev's own export adds its own bookmarks.
  if (shownSlides.length > 0) addEventListener('beforeprint', () => preparePdf(router, shownSlides), { once: true })
  // The export reads the speaker notes from this global, which Slidev defines only in development.
  if (!('__slidev__' in window)) Object.assign(window, { __slidev__: reactive({ nav }) })
})
