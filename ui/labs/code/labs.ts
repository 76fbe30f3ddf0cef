/// <reference types="vite/client" />
/** Discovers the labs from their directories, so a new lab doesn't need to be registered here. */
import starters from 'virtual:starters'
import type { LabText } from '../../../course/labs/lab-text.ts'
import type { Manifest } from '../../../course/labs/manifest.ts'

/** Maps a file name to its contents. */
export type Files = { readonly [name: string]: string }

export interface Lab extends Omit<Manifest, 'starter'> {
  readonly starter: Files
  /** The README, split into steps and rendered as HTML. */
  readonly text: LabText
}

const manifests = import.meta.glob<Manifest>('../../../labs/*/manifest.json', { import: 'default', eager: true })
const readmes = import.meta.glob<LabText>('../../../labs/*/README.md', { import: 'default', eager: true })

export const labs: readonly Lab[] = Object.entries(manifests)
  .map(([path, manifest]) => {
    const folder = path.slice(0, -'manifest.json'.length)
    return { ...manifest, starter: starters[manifest.id]!, text: readmes[`${folder}README.md`] ?? emptyText(manifest) }
  })
  .sort((a, b) => (a.id < b.id ? -1 : 1))

function emptyText({ tasks }: Manifest): LabText {
  return {
    intro: '',
    outro: '',
    tasks: tasks.map(({ id, hints = [] }) => ({
      id,
      text: '',
      requirement: '',
      details: '',
      uses: [],
      hints: hints.map((text) => ({ text, isAnswer: false, edits: [] })),
    })),
  }
}
