import { parseLab } from '../../../course/labs/lab-text.ts'
import { readLabDocuments } from '../../../course/labs/text/lab-documents.ts'
import { within } from '../../../course/labs/text/lab-text-error.ts'
import { generateReadme } from '../../../course/labs/text/readme.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'

/** Returns the lab's README with new generated blocks, or undefined if they're up to date. */
export function updatedReadme(manifest: Manifest): string | undefined {
  const documents = readLabDocuments(foldersOf(manifest.id).source)
  if (documents.tasks === undefined) return undefined
  const { tasks } = parseLab(documents, manifest, 'terminal')
  const readme = within(`labs/${manifest.id}/README.md`, () => generateReadme(documents.readme, manifest, tasks))
  return withoutPadding(readme) === withoutPadding(documents.readme) ? undefined : readme
}

/** An author's formatter may wrap the lines and pad the table. */
const withoutPadding = (text: string): string => text.replaceAll(/(?:\s|-{3,})+/g, ' ')
