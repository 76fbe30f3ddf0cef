import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline/promises'
import * as v from 'valibot'
import { isPlainPath, safeFileName } from '../../../course/labs/submission/helper-files.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import { labFilesPath, type LabFiles } from '../../../stage/protocol/lab-files.ts'
import { foldersOf, isFetchedLab } from '../../grading/lab/lab-folders.ts'
import { readManifestsFor } from '../../grading/lab/manifest.ts'
import type { Context } from '../../shared/context.ts'
import { ExecutionError, inputRequiredError } from '../../shared/failure.ts'
import { formatCount } from '../../shared/format.ts'
import { isInstalled, workspaceRoot } from '../../shared/project.ts'
import { ProgressFile } from '../progress.ts'
import { resolveSession } from '../room.ts'
import { requestJson, requireSession } from '../upload.ts'
import type { Files } from '../workspace/sync-files.ts'
import { labsOf, printPlan, updateFiles } from '../workspace/update-workspace.ts'
import { labFiles } from '../workspace/workspace-files.ts'
import { hasRoot, writeRoot } from './fetched-root.ts'

export interface FetchOptions {
  readonly session?: string
  /** Answers the question about running the presenter's code. */
  readonly yes?: boolean
}

/** A server that has just started is still testing the files. */
const fetchTimeoutMs = 180_000

const labFilesSchema = v.object({
  labs: v.array(v.pipe(v.string(), v.regex(safeFileName))),
  files: v.record(v.pipe(v.string(), v.check(isPlainPath)), v.pipe(v.string(), v.base64())),
}) satisfies v.GenericSchema<LabFiles>

const listOf = (labs: readonly string[]): string => new Intl.ListFormat('en').format(labs)

/** Implements `peerlab lab fetch`, which gets a session's labs, and later their fixes. */
export async function fetchLabs({ out }: Context, { yes = false, ...options }: FetchOptions): Promise<void> {
  const { address } = requireSession(resolveSession(options), 'fetch')
  const { labs, files } = await download(address)
  const hasOwnChecks = (id: string): boolean => existsSync(join(foldersOf(id).source, 'contract')) && !isFetchedLab(id)
  const offered = labs.filter((id) => files.has(`labs/${id}/manifest.json`))
  const fetched = offered.filter((id) => !hasOwnChecks(id))
  const isNew = fetched.length > 0 && !hasRoot(fetched, files)
  if (isNew) {
    out.line(`The presenter at ${address} offers ${listOf(fetched)}, in ${formatCount(files.size, 'files')}.`)
    out.line("The checks are the presenter's code, and will run on this computer with access to your files.")
    if (!yes) await confirm()
    writeRoot(fetched, files)
    const progress = new ProgressFile()
    for (const id of fetched) progress.amend(id, (before) => ({ ...before, digests: {} }))
  }
  const workFiles = [...files].filter(([path]) => fetched.includes(labsOf([path])[0] ?? '') && isWorkFile(path))
  const uncopied = readManifestsFor(labs.filter(hasOwnChecks)).filter(({ id }) => !existsSync(foldersOf(id).work))
  printPlan(out, updateFiles(workspaceRoot, new Map([...workFiles, ...uncopied.flatMap(labFiles)])))

  for (const id of offered.filter(hasOwnChecks))
    out.line(`Skipped ${id}, because you already have a lab with that name, in ${foldersOf(id).source}.`)
  const missing = labs.filter((id) => !offered.includes(id) && !hasOwnChecks(id))
  if (missing.length > 0)
    out.line(`Your version of Peerlab doesn't have ${listOf(missing)}, so use the browser for that.`)
  if (labs.length === 0) return out.line("The presenter's slides have no labs.")
  out.line(isNew ? `You now have the presenter's checks for ${listOf(fetched)}.` : 'There are no new checks.')
  if (isInstalled && !existsSync(join(workspaceRoot, 'tsconfig.json')))
    out.line('To give your editor the types, run: npx peerlab init')
  out.line(`Next, run: npx peerlab lab watch ${fetched[0] ?? labs[0]!}`)
}

/** The checks and the hints stay with the module. */
const isWorkFile = (path: string): boolean => !/^labs\/[^/]+\/(?:contract\/|tasks\.md$)/i.test(path)

async function download(address: string): Promise<{ labs: readonly string[]; files: Files }> {
  const response = v.safeParse(labFilesSchema, await requestJson(address, labFilesPath, {}, fetchTimeoutMs))
  if (!response.success) {
    throw new ExecutionError(
      `The server at ${address} sent an invalid file or lab, so nothing was written: ${safeLine(response.issues[0].received)}`,
      'Let the presenter know, and use the browser for now.',
    )
  }
  const { labs, files } = response.output
  return { labs, files: new Map(Object.entries(files).map(([path, text]) => [path, Uint8Array.fromBase64(text)])) }
}

async function confirm(): Promise<void> {
  if (!process.stdin.isTTY) throw inputRequiredError('Nothing was fetched.', 'If you trust the presenter, add --yes.')
  using terminal = createInterface({ input: process.stdin, output: process.stdout })
  // Ctrl+C and Ctrl+D reject the question.
  const answer = await terminal.question('Do you trust the presenter, and want to fetch them? [y/N] ').catch(() => '')
  if (!/^y(?:es)?$/i.test(answer.trim()))
    throw inputRequiredError(
      'Nothing was fetched.',
      "You can use the browser instead, at the address on the lab's slide.",
    )
}
