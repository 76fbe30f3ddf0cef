import { LabProblem } from '../../../course/labs/lab-file.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import type { CodeFile } from './code-file.ts'
import type { HandIn } from './hand-in.ts'
import { copyNumber, hasCodeEnding, isCompiled, isNamedAfter, isNearly } from './nearly-named.ts'
import { isStarter } from './untouched.ts'

/** There is nothing that a student has written for a lab, or nothing decides what it is. */
export class NoWork extends LabProblem {
  readonly missing: NonNullable<HandIn['missing']>

  constructor(missing: NonNullable<HandIn['missing']>, message: string) {
    super(message)
    this.missing = missing
  }
}

export interface Choice {
  readonly file: CodeFile
  /** What was made of it that its owner might not expect: sentences without their full stop. */
  readonly remarks: readonly string[]
}

/** Files that are written within this time count as equally old: copying and unpacking set their dates. In ms. */
const sameMoment = 60_000
/** Who hands in more files has them under their names: reading them all would take long. */
const mostUnnamed = 40

/**
 * The file of a submission that is judged for a lab: one of its name, or nearly; else one with the lab's name in its own,
 * or any other, that exports what the lab asks for. The starter as it was is no work. Of several versions the newest
 * counts. Undefined where there is none; throws {@link NoWork} where only the starter is there, or nothing decides.
 */
export function chooseFile(files: readonly CodeFile[], manifest: Manifest): Choice | undefined {
  const asked = manifest.files[0]!
  const found = filesFor(manifest, files)
  const work = found.filter((file) => !isStarter(file, manifest, files))
  if (work.length === 0) {
    const [starter] = found
    if (starter === undefined) return undefined
    throw new NoWork('untouched', `${starter.path} is the unchanged starter`)
  }
  const names = work.map(({ name }) => name)
  const versions = work.filter(({ name }) => !isCompiled(name, names))
  const file = versions.find((each) =>
    versions.every((other) => isSame(each, other) || isPreferred(each, other, manifest)),
  )
  if (file === undefined) {
    const all = versions.map(({ path }) => path).join(' and ')
    throw new NoWork('unclear', `${all} may each be ${asked}, they differ, and it is not clear which one is newer`)
  }
  const others = versions.filter((other) => !isSame(other, file))
  const reason = others.some((other) => ageOf(file, other) === 0) ? 'by its place' : 'as the newest version'
  return {
    file,
    remarks: [
      ...(file.name === asked ? [] : [`${file.path} was judged as ${asked}`]),
      ...(others.length === 0
        ? []
        : [`${file.path} was chosen ${reason}, and not ${others.map(({ path }) => path).join(', ')}`]),
    ],
  }
}

/** Files that may be the lab's, the starter included: by their names, or else by what they export. */
function filesFor(manifest: Manifest, files: readonly CodeFile[]): CodeFile[] {
  const asked = manifest.files[0]!
  const exported = exportOf(manifest)
  const hasCode = (file: CodeFile): boolean => exported.test(textOf(file))
  const near = files.filter((file) => isNearly(file.name, asked) && (hasCodeEnding(file.name) || hasCode(file)))
  const named = files.filter((file) => !near.includes(file) && isNamedAfter(file.name, asked) && hasCode(file))
  const byName = [...near, ...named]
  if (byName.some((file) => !isStarter(file, manifest, files))) return byName
  const code = files.filter((file) => !byName.includes(file) && (hasCodeEnding(file.name) || /\.txt$/i.test(file.name)))
  return [...byName, ...(code.length > mostUnnamed ? [] : code.filter(hasCode))]
}

/** Empty for what cannot be read: it may be anything. */
function textOf(file: CodeFile): string {
  try {
    return file.content.text
  } catch {
    return ''
  }
}

/** The lab's first name, as something that a file exports. */
function exportOf({ exports }: Manifest): RegExp {
  const name = `${exports[0]}(?![\\w$])`
  const declared = `(?:default\\s+)?(?:abstract\\s+|async\\s+)?(?:class|function\\*?|const|let|var)\\s+${name}`
  return new RegExp(`^\\s*export\\s+(?:${declared}|\\{[^}]*\\b${name}[^}]*\\}(?!\\s*from))`, 'm')
}

function isSame(a: CodeFile, b: CodeFile): boolean {
  return a === b || a.content.text === b.content.text
}

/** The newer one; of two that are equally old, the one at the top, or in the folder of the lab. */
function isPreferred(a: CodeFile, b: CodeFile, { id }: Manifest): boolean {
  const placeOf = ({ folder }: CodeFile): number => (folder === '' ? 0 : folder.endsWith(`${id}/`) ? 1 : 2)
  return (ageOf(a, b) || placeOf(b) - placeOf(a)) > 0
}

/**
 * Positive where the first is newer: by what platforms count (`Version 2`), by their dates, or by what programs count
 * (`gossip (1).ts`). 0 where nothing says it.
 */
function ageOf(a: CodeFile, b: CodeFile): number {
  const [left, right] = [a, b].map(({ name }) => copyNumber(name))
  const age = a.content.time - b.content.time
  return (
    compareNumbers(a.folder, b.folder) ||
    (Math.abs(age) < sameMoment ? 0 : age) ||
    (left === undefined || right === undefined ? 0 : left - right)
  )
}

/** Of names that differ only in their numbers, the later one is greater: `Version 10/` and `Version 9/`. */
function compareNumbers(a: string, b: string): number {
  const [left, right] = [a, b].map((text) => text.split(/(\d+)/))
  const isCounted = left!.length === right!.length && left!.every((part, i) => i % 2 === 1 || part === right![i])
  const at = isCounted ? left!.findIndex((part, i) => Number(part) !== Number(right![i]) && i % 2 === 1) : -1
  return at < 0 ? 0 : Number(left![at]) - Number(right![at])
}
