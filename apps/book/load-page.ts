import { h, type VNode } from 'vue'
import { chapters } from 'virtual:course'
import type { SitePage } from '../../ui/page/site-menu.ts'
import { siteAddress } from './addresses.ts'
import App from './App.vue'

/** Loads the components of one page, and returns its render function. The browser and the build both start here. */
export async function loadPage(id: string): Promise<() => VNode> {
  const root = siteAddress()
  const initialSearch = new URLSearchParams(globalThis.location?.search).get('search')
  switch (id) {
    case 'start.html': {
      const { default: StartPage } = await import('../../slides/theme/pages/StartPage.vue')
      return () => h(StartPage, { root, slidesUrl: siteAddress('slides.html') })
    }
    case 'glossary.html': {
      const { default: Glossary } = await import('../../slides/theme/pages/Glossary.vue')
      const { explanations } = await import('virtual:explanations')
      return () => h(Glossary, { root, initialSearch, explanations })
    }
    case 'systems.html': {
      const { default: FieldGuide } = await import('../../slides/theme/pages/FieldGuide.vue')
      return () => h(FieldGuide, { root, initialSearch })
    }
    case 'search':
      return withMenu(id, h((await import('./SearchPage.vue')).default))
    case 'progress':
      return withMenu(id, h((await import('./progress/ProgressPage.vue')).default))
    default:
      return withMenu('read', await loadChapterOrHome(id))
  }
}

async function loadChapterOrHome(id: string): Promise<VNode> {
  const chapter = chapters.find((each) => each.id === id)
  if (chapter === undefined) return h((await import('./home/CoursePage.vue')).default, { isMissing: id !== '' })
  const [page, content] = await Promise.all([import('./chapter/ChapterPage.vue'), chapter.load()])
  return h(page.default, { id }, () => h(content.default))
}

function withMenu(here: SitePage, content: VNode): () => VNode {
  return () => h(App, { here }, () => content)
}
