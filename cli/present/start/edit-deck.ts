import { join } from 'node:path'
import { demoProblems } from '../course-tree/check-decks.ts'
import type { Context } from '../../shared/context.ts'
import { addedModules, hasAddedContents, isAdded } from '../../shared/course-contents.ts'
import { isInstalled } from '../../shared/project.ts'
import { requireBuildTools } from '../course-tree/build-tools.ts'
import { courseFiles } from '../course-tree/course-files.ts'
import { assembleCourse, writeFiles } from '../course-tree/course-tree.ts'
import type { Deck } from './decks.ts'
import { serveDeck } from './serve-deck.ts'

const pollPauseMs = 400

/** `peerlab start --edit`: serves a deck with Slidev's development server, which reloads it on every save. */
export async function editDeck(
  context: Context,
  deck: Deck,
  port: number,
  onReady: (url: string) => void,
): Promise<void> {
  const needsTree = isInstalled || isAdded(deck) || (deck.id === 'course' && hasAddedContents())
  if (!needsTree) return await serveDeck(context, deck, port, onReady)
  requireBuildTools(deck.id === 'course' ? 'Editing the course' : `The deck ${deck.id}`)
  let files = courseFiles()
  const path = join(assembleCourse(files), 'slides', deck.id === 'course' ? 'course.md' : join(deck.id, 'slides.md'))
  let reported = ''
  const copyChanges = (): void => {
    let problems: string
    try {
      const current = courseFiles()
      writeFiles(current, files)
      files = current
      problems = demoProblems(addedModules()).join('\n')
    } catch (error) {
      // The author is probably in the middle of an edit.
      problems = (error as Error).message
    }
    if (problems !== reported && problems !== '') context.err.line(problems)
    reported = problems
    timer.refresh()
  }
  const timer = setTimeout(copyChanges, pollPauseMs)
  try {
    await serveDeck(context, { path }, port, onReady)
  } finally {
    clearTimeout(timer)
  }
}
