import { join } from 'node:path'
import { strings as themeStrings } from '../../../slides/theme/strings.ts'
import { strings } from '../strings.ts'
import { projectRoot, readChapter } from './chapter-files.ts'
import { chapterComponent } from './chapters-plugin.ts'
import { readContents } from './contents.ts'
import type { PreviewText } from './preview-image.ts'

export interface BookPage {
  /** See `loadPage`. */
  readonly id: string
  readonly title: string
  readonly description: string
  readonly preview: PreviewText
  /** The files whose chunks the page preloads. */
  readonly components: readonly string[]
  /** True if the page has nothing to show without JavaScript. */
  readonly needsScript?: boolean
}

const maxDescriptionLength = 200

export function listPages(): BookPage[] {
  const { home, search, record, descriptions } = strings
  const chapters = readContents().map(({ id, number, title, question }): BookPage => {
    const opening = readChapter(id).sections[0]!.blocks.find(({ tag }) => tag === 'p')
    const label = `${home.title} · ${number ? strings.chapter(number) : strings.essay}`
    return {
      id,
      title: [title, question].filter(Boolean).join(': '),
      description: shorten(opening?.text ?? question),
      preview: { label, title, subtitle: question },
      components: [componentFile('apps/book/chapter/ChapterPage'), chapterComponent(id)],
    }
  })
  return [
    sitePage('', home.subject, home.tagline, 'apps/book/home/CoursePage'),
    ...chapters,
    sitePage('start.html', home.course, themeStrings.start.tagline.join(' '), 'slides/theme/pages/StartPage'),
    sitePage('glossary.html', themeStrings.glossary.title, descriptions.glossary, 'slides/theme/pages/Glossary'),
    sitePage('systems.html', themeStrings.systems.title, descriptions.systems, 'slides/theme/pages/FieldGuide'),
    { ...sitePage('search', search.title, search.hint, 'apps/book/SearchPage'), needsScript: true },
    {
      ...sitePage('progress', record.title, descriptions.progress, 'apps/book/progress/ProgressPage'),
      needsScript: true,
    },
  ]
}

function sitePage(id: string, title: string, description: string, component: string): BookPage {
  const label = strings.home.title
  const preview = { label, title, subtitle: description }
  return { id, title: `${title} | ${label}`, description, preview, components: [componentFile(component)] }
}

function componentFile(path: string): string {
  return join(projectRoot, `${path}.vue`).replaceAll('\\', '/')
}

/** Cuts after a sentence if that leaves enough text, and otherwise after a word. */
function shorten(text: string): string {
  if (text.length <= maxDescriptionLength) return text
  const start = text.slice(0, maxDescriptionLength)
  return /^.{80,}[.?!](?= )/.exec(start)?.[0] ?? `${start.replace(/\W* \S*$/, '')}…`
}
