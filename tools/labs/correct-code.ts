import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { LocalSubject, type Outcome, type SubjectFactory } from '@peerlab/engine/judging'
import { contractOf } from '../../cli/grading/lab/contract-of.ts'
import { foldersOf } from '../../cli/grading/lab/lab-folders.ts'
import { findManifest, readManifests } from '../../cli/grading/lab/manifest.ts'

export interface CorrectCode {
  readonly lab: string
  readonly name: string
  /** Searches with every task's rules, and doesn't excuse a run that the reference fails too. */
  readonly search: (seed: number, runs?: number) => Promise<Outcome>
}

/** Lists the code in which the search must find nothing. By default, it covers every lab. */
export async function listCorrectCode(labs: readonly string[] = []): Promise<CorrectCode[]> {
  const all: CorrectCode[] = []
  for (const { id, files, tasks } of labs.length === 0 ? readManifests() : labs.map((lab) => findManifest(lab))) {
    const { fuzzer, reference } = await contractOf(id)
    if (fuzzer === undefined) continue
    const passed = tasks.map((task) => task.id)
    const add = (name: string, subject: SubjectFactory): void => {
      all.push({ lab: id, name, search: (seed, runs) => fuzzer(subject, seed, { runs, passed, isStrict: true }) })
    }
    for (const file of [files[0]!, 'alternative.ts']) {
      const path = join(foldersOf(id).solution, file)
      if (existsSync(path))
        add(file, async () => new LocalSubject((await import(pathToFileURL(path).href)) as Record<string, unknown>))
    }
    if (reference !== undefined) add("the engine's protocol", reference)
  }
  return all
}
