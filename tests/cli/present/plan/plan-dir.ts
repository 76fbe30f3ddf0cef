import { join } from 'node:path'
import { readCourse } from '../../../../cli/present/plan/read-course.ts'
import { writeFiles } from '../../support/class.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

/** Gives a test file a directory for its plans, and for a course that's small enough to list. */
export function usePlanDir() {
  const dir = createTempDir()

  function write(name: string, text: string): string {
    writeFiles(dir, { [name]: text })
    return join(dir, name)
  }

  /** A slide is its front matter, starting with its id, or a pair of that and its Markdown. */
  function writeCourse(slides: readonly (string | readonly string[])[]) {
    const deck = slides.map((slide) => {
      const [frontmatter, text = '# Heading'] = [slide].flat()
      return `---\nid: ${frontmatter}\n---\n\n${text}\n`
    })
    return readCourse(write('course.md', deck.join('\n')), [])
  }

  return { dir, write, writeCourse }
}
