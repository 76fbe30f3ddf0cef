import { findProgram } from '../../course/labs/program.ts'
import { Compiler } from '../../ui/labs/code/compiler.ts'
import { labs, type Files, type Lab } from '../../ui/labs/code/labs.ts'
import { workStore } from '../../ui/labs/code/work-store.ts'
import { allFiles, haveSameText, overlayFiles, withStarter, type Work } from '../../ui/labs/code/work.ts'
import { downloadFile } from '../../ui/page/download-file.ts'
import { pack, type FilesByLab } from './lab-archive.ts'
import { strings } from './strings.ts'

/** Downloads the files as one ZIP archive. Resolves to a warning if it lacks a file that they need, and otherwise ''. */
export async function download(name: string, filesByLab: FilesByLab): Promise<string> {
  downloadFile(`${name}.zip`, pack(filesByLab), 'application/zip')
  const warnings = await Promise.all(Object.entries(filesByLab).map(([lab, files]) => describeMissing(lab, files)))
  return warnings.filter(Boolean).join(' ')
}

/** @param files starts with the lab's main file */
export async function describeMissing(lab: string, files: Files): Promise<string> {
  if (findProgram(Object.keys(files)[0]!, (path) => files[path]).unresolved.length === 0) return ''
  // Only the compiler can tell whether an import is used for more than its types.
  const compiler = new Compiler()
  const { missing = [] } = (await compiler.compile(files))!
  compiler.dispose()
  return missing.length === 0 ? '' : strings.files.missing(lab, missing)
}

/** Returns the stored work of those labs that have any. */
export function savedWork(wanted: readonly Lab[]): { readonly [lab: string]: Work } {
  return Object.fromEntries(
    wanted.flatMap(({ id, starter }) => {
      const work = workStore.read(id)
      return work === undefined ? [] : [[id, withStarter(work, starter)] as const]
    }),
  )
}

/** Returns a lab and its challenge, which are submitted together. The given one comes first. */
export function relatedLabs(lab: Lab): Lab[] {
  return [lab, ...labs.filter(({ id, challengeOf }) => challengeOf === lab.id || id === lab.challengeOf)]
}

/** Like {@link download}, for one lab. */
export function downloadLab(lab: Lab, work: Work): Promise<string> {
  return download(`peerlab-${lab.id}`, filesToSubmit(lab, work))
}

/** Returns a lab's current files, and any work on its related lab. */
export function filesToSubmit(lab: Lab, work: Work): FilesByLab {
  const related = relatedLabs(lab)
    .slice(1)
    .map(({ id, starter }) => [id, withStarter(workStore.read(id), starter)] as const)
    .filter(([, { isUntouched }]) => !isUntouched)
  const files = [[lab.id, work] as const, ...related].map(([id, each]) => [id, allFiles(each)])
  return Object.fromEntries(files)
}

/**
 * Saves the loaded files, and returns sentences that say what happened.
 *
 * @param shownLab the lab whose editor is open. Only it and its related lab are replaced.
 */
export function saveLoaded(found: FilesByLab, shownLab?: Lab): string {
  const loaded = labs.filter(({ id }) => id in found)
  const wanted = shownLab ? relatedLabs(shownLab) : labs
  const labsByResult = {
    loaded: [] as string[],
    replaced: [] as string[],
    skipped: [] as string[],
    other: [] as string[],
  }
  for (const { id, starter } of loaded) {
    // An archive of the whole course contains the starter code for every lab that the student hasn't worked on.
    if (haveSameText({ ...starter, ...found[id] }, starter)) {
      if (wanted.some((lab) => lab.id === id)) labsByResult.skipped.push(id)
      continue
    }
    if (!wanted.some((lab) => lab.id === id)) {
      labsByResult.other.push(id)
      continue
    }
    const work = withStarter(workStore.read(id), starter)
    const updated = overlayFiles(work, found[id]!, starter)
    workStore.write(id, { ...updated, loadedAt: Date.now() })
    if (id === shownLab?.id && loaded.length === 1) continue // The editor shows that it worked.
    labsByResult.loaded.push(id)
    if (updated.before !== undefined && updated.before !== work.before) labsByResult.replaced.push(id)
  }
  return (['loaded', 'replaced', 'skipped', 'other'] as const)
    .flatMap((kind) => (labsByResult[kind].length === 0 ? [] : strings.list[kind](labsByResult[kind])))
    .join(' ')
}
