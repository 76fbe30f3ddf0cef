/** Exports and imports the progress file, which holds a reader's progress in the book and their work in the labs. */
import { workStore } from '../../../ui/labs/code/work-store.ts'
import { haveSameText, mergeWork, parseWork } from '../../../ui/labs/code/work.ts'
import { placesOf, progress, readProgress, saveProgress } from './progress.ts'
import { strings } from '../strings.ts'

const formatVersion = 1

export function exportRecord(): string {
  const labs = [...new Set([...storedLabs(), ...workStore.unsavedLabs])].map((lab) => {
    const work = workStore.read(lab)
    return [lab, work === undefined ? workStore.readUnreadable(lab) : JSON.stringify(work)] as const
  })
  return JSON.stringify({ peerlab: formatVersion, read: progress.now, labs: Object.fromEntries(labs) }, null, 2)
}

/**
 * Merges a progress file into this browser's progress, and returns messages describing what was loaded and skipped.
 * Throws, without changing anything, if the text isn't a supported progress file.
 */
export function importRecord(text: string): readonly string[] {
  const { read, labs } = parseRecord(text)
  const saved = readProgress(read)
  const local = progress.now
  const isPlaceNewer = local.at === undefined || (saved.visitedAt ?? -Infinity) > (local.visitedAt ?? Infinity)
  const answers = Object.entries(saved.answers)
  const conflicts = answers.filter(([question, option]) => (local.answers[question] ?? option) !== option)
  const { at: _at, visitedAt: _visitedAt, ...withoutPlace } = saved
  const isSaved = saveProgress({
    ...(isPlaceNewer ? saved : withoutPlace),
    places: { ...placesOf(saved), ...(!isPlaceNewer && placesOf(local)) },
    answers: { ...saved.answers, ...local.answers },
  })
  const labMessages = Object.entries(labs ?? {}).flatMap(([lab, work]) => importLab(lab, work) ?? [])
  return [
    strings.record.loaded,
    ...(conflicts.length > 0 ? [strings.record.keptAnswers(conflicts.length)] : []),
    ...labMessages,
    ...(isSaved && workStore.unsavedLabs.length === 0 ? [] : [strings.record.notSaved]),
  ]
}

function parseRecord(text: string): { readonly [name: string]: unknown } {
  let record: { readonly [name: string]: unknown } | null
  try {
    record = JSON.parse(text) as typeof record
  } catch {
    throw new Error(strings.record.notARecord)
  }
  const version = record?.['peerlab']
  if (record !== null && version === formatVersion) return record
  throw new Error(typeof version === 'number' ? strings.record.newerFormat(version) : strings.record.notARecord)
}

function importLab(lab: string, text: unknown): string | undefined {
  const imported = typeof text === 'string' ? parseWork(text) : undefined
  if (imported === undefined) return strings.record.labSkipped(lab)
  const local = workStore.read(lab)
  const merged = local === undefined ? imported : mergeWork(local, imported)
  // The file's sync state is about the browser that exported it.
  workStore.write(lab, {
    ...merged,
    synced: local?.synced,
    unconfirmed: local?.unconfirmed,
    syncNotice: local?.syncNotice,
    importedEditAt: local?.importedEditAt,
  })
  if (imported.isUntouched) return undefined
  if (local === undefined || local.isUntouched) return strings.record.labLoaded(lab)
  if (haveSameText(local.files, imported.files)) return undefined
  return merged.files === local.files ? strings.record.labKept(lab) : strings.record.labReplaced(lab)
}

function storedLabs(): readonly string[] {
  const prefix = workStore.storageKey('')
  try {
    return Object.keys(localStorage).flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []))
  } catch {
    // Storage is blocked, so only unsaved labs can be exported.
    return []
  }
}
