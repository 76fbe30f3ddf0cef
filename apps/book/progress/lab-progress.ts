/// <reference types="vite/client" />
import type { Manifest } from '../../../course/labs/manifest.ts'
import { workStore } from '../../../ui/labs/code/work-store.ts'
import { summarizeWork } from '../../../ui/labs/code/work.ts'

const manifests = import.meta.glob<Manifest>('../../../labs/*/manifest.json', { import: 'default', eager: true })

/** Returns every lab with the progress that the practice site has saved in this browser. */
export function readBrowserProgress() {
  return Object.values(manifests).map((lab) => {
    const { id, title, module } = lab
    return { id, title, module, progress: summarizeWork(lab, workStore.read(id)) }
  })
}
