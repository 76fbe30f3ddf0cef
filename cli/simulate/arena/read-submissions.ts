import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import { isTestFile } from '../../../compiler/labs/source-rules.ts'
import { diskFile, diskFolder } from '../../grading/submission/entries.ts'
import { virtualFolder, type Entry } from '../../../course/labs/submission/entry.ts'
import { submissionLimits } from '../../../course/labs/submission/scan.ts'
import { findSubmissions, type Submission } from '../../class/submissions/find-submissions.ts'
import { mainFileOfSubmission } from '../../class/submissions/lab-languages.ts'
import type { LabSubmission } from '../../class/submissions/lab-submission.ts'
import { Grader } from '../../grading/grader.ts'
import { publicTestsOf } from '../../labs/grade-submission.ts'
import { readLabSubmissions } from '../../class/submissions/read-lab-submissions.ts'
import { messageOf } from '../../../shared/contain.ts'
import { fullLine, safeLine } from '../../../shared/safe-text.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import {
  attackerFile,
  codeFilePattern,
  isOwnLab,
  playerFiles,
  playerNameForDir,
  type EnteredFile,
  type Players,
} from './players.ts'

export interface Download extends Players {
  /** The names of all submissions, including those that can't enter the arena. */
  readonly submissions: readonly string[]
}

/**
 * Finds the players in a directory or ZIP file with the code that `class grade` uses. In addition, a loose code file
 * plays whatever its name is, because the arena has no roster to match it against.
 *
 * @param scratch a temporary directory for copies of the submitted code
 */
export async function readSubmissions(manifest: Manifest, path: string, scratch: string): Promise<Download> {
  const { submissions, notRead, drafts } = await findSubmissions(path, { manifests: [manifest], people: null })
  const all = [
    ...submissions.map((each) => ({ key: each.name, read: () => fromSubmission(manifest, each, path, scratch) })),
    ...notRead.map((each) => ({ key: each.name, read: () => fromLooseFile(each, path, scratch) })),
  ]
  const found: Players[] = []
  for (const { read } of all.toSorted((a, b) => (a.key < b.key ? -1 : 1))) found.push(await read())
  return {
    submissions: submissions.map(({ name }) => name),
    files: found.flatMap(({ files }) => files),
    notes: [
      ...found.flatMap(({ notes }) => notes),
      ...drafts.map((draft) => `${fullLine(draft)} doesn't play: it's a Teams draft that wasn't turned in.`),
    ],
  }
}

/** Reads a ZIP file as one person's submission. */
export async function readArchive(manifest: Manifest, path: string, scratch: string): Promise<Players> {
  const name = basename(path)
  return fromSubmission(manifest, { name, owners: [], root: virtualFolder('', [diskFile(path, name)]) }, path, scratch)
}

/** Reads a directory as one person's submission. */
export async function readDirectory(manifest: Manifest, path: string, scratch: string): Promise<Players> {
  const files = playerFiles(manifest, path)
  // In their own lab directory, students play the language that they're working in.
  if (files.some(({ folder }) => isOwnLab(folder))) return { files, notes: [] }
  const submission = { name: playerNameForDir(path), owners: [], root: diskFolder(path) }
  const { isMissing, ...players } = await fromSubmission(manifest, submission, path, scratch)
  // The user asked for this directory, so it plays even if it only has the starter.
  return isMissing === true ? { files, notes: [] } : players
}

async function fromSubmission(
  manifest: Manifest,
  submission: Pick<Submission, 'name' | 'owners' | 'root'>,
  path: string,
  scratch: string,
): Promise<Players & { readonly isMissing?: boolean }> {
  const name = safeLine(submission.owners[0]?.person ?? submission.name.replace(/\.zip$/i, ''), 40)
  // Grading never follows symbolic links, but a directory of links is a handy way to set up an arena.
  const linked = submission.root.kind === 'link' ? playerFiles(manifest, join(path, submission.name)) : []
  if (linked.length > 0) return readDirectory(manifest, join(path, submission.name), scratch)

  const grader = new Grader()
  // No grade is at stake, so readable code plays even if another part of the submission is unreadable.
  const options = { publicTests: publicTestsOf(grader), anyway: true }
  const main = (await readLabSubmissions(submission, [manifest], options).finally(() => grader.close()))[0]!
  const attackerLab = { ...manifest, files: [attackerFile], exports: ['Attacker'] }
  // An attacker has no tests, so the first of several candidates plays.
  const { undecided: isUndecided, ...attacker } = (
    await readLabSubmissions(submission, [attackerLab], { anyway: true })
  )[0]!
  const files: EnteredFile[] = []
  const notes: string[] = []
  const enter = (
    player: string,
    file: string,
    { files: code, undecided, trouble = undecided?.replace(/\.$/, ''), remarks = [] }: LabSubmission,
  ): void => {
    if (trouble === undefined) files.push({ name: player, folder: copyToScratch(code, scratch), file })
    else notes.push(`${player} doesn't play: ${fullLine(trouble)}.`)
    notes.push(...remarks.map((remark) => `${player}: ${fullLine(remark)}.`))
  }
  enter(name, mainFileOfSubmission(manifest, main.files), main)
  // An attacker is optional, so we only report a problem with it if the rest of the submission is fine.
  const hasAttacker = attacker.trouble === undefined || (main.trouble === undefined && attacker.missing !== 'absent')
  if (hasAttacker) enter(`${name} (attacker)`, attackerFile, attacker)
  const hasSeveral = isUndecided !== undefined && attacker.alternatives !== undefined
  if (hasSeveral) notes.push(`${name} has several versions of ${attackerFile}, and only one plays.`)
  return { files, notes, isMissing: main.missing === 'absent' || main.missing === 'untouched' }
}

function fromLooseFile(entry: Entry, path: string, scratch: string): Players {
  const file = entry.name
  if (isTestFile(file)) return { files: [], notes: [] }
  if (!codeFilePattern.test(file))
    return {
      files: [],
      notes: [`${fullLine(file)} doesn't play: it isn't a TypeScript, JavaScript, Rust, or Go file.`],
    }
  const name = safeLine(basename(file, extname(file)), 40) || 'file'
  // If a file is already on disk, use it in place so that it can still import its neighboring files.
  if (existsSync(join(path, file))) return { files: [{ name, folder: path, file }], notes: [] }
  try {
    const folder = copyToScratch([{ path: file, text: entry.read(file, submissionLimits.fileBytes).bytes }], scratch)
    return { files: [{ name, folder, file }], notes: [] }
  } catch (error) {
    return { files: [], notes: [`${name} doesn't play: ${fullLine(messageOf(error))}.`] }
  }
}

function copyToScratch(
  files: readonly { readonly path: string; readonly text: string | Uint8Array }[],
  scratch: string,
): string {
  const folder = mkdtempSync(join(scratch, 'player-'))
  for (const { path, text } of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}
