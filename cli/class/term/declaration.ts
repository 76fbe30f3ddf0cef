/** A class file, the flags, and the shards of a merge all become a declaration, from which the term is built. */
import type { Key } from '../../grading/key.ts'
import type { Revisions } from '../../grading/lab/revisions.ts'
import type { YamlValue } from '../../shared/yaml-file.ts'
import type { AnswersSource } from '../exam/read-answers.ts'
import type { ClassSettings } from '../grades/class-settings.ts'
import type { Message } from '../messages/message.ts'
import type { DownloadOptions, ReadDownload } from '../read-download.ts'
import type { DayOrder } from '../roster/timestamps.ts'
import type { LabSubmission } from '../submissions/lab-submission.ts'
import type { AssignmentRules, LabAssignment, StoredTerm, SubmissionIndex } from './assignment.ts'
import type { OtherExports } from './compare-exports.ts'
import type { ScoredAssignment } from './scored-assignment.ts'

/** What a class is, with its rosters and downloads read. */
export interface Declaration<Settings = DeclaredSettings> {
  /** The stored class, with the records of renamed assignments and uploads under their new names. */
  readonly earlier: StoredTerm | undefined
  readonly settings: Settings
  readonly assignments: readonly (DeclaredLabs | ScoredAssignment)[]
  /** Applies the instructor's changes to the times of one student's uploads of one lab. */
  readonly editTimes?: ((own: readonly LabSubmission[]) => LabSubmission[]) | undefined
  readonly messages: readonly Message[]
}

export type DeclaredSettings = Omit<ClassSettings, 'labs' | keyof SubmissionIndex>

export interface DeclaredLabs extends Omit<LabAssignment, 'settings'> {
  readonly settings: AssignmentRules
  /** The work in each download, oldest first. */
  readonly downloads: readonly (readonly LabSubmission[])[]
  /** Whether a stored upload's download is part of the assignment, but isn't read again. */
  readonly isFromEarlierDownload?: (upload: LabSubmission) => boolean
  /** Whether a stored upload's download has just been taken out of the assignment. */
  readonly isUnlisted?: (upload: LabSubmission) => boolean
  /** Set if the download is another assignment's, so that it's normal for most of the work to be missing. */
  readonly isResubmission?: true
}

/** A declaration, with what `class grade` needs to check it and to grade it. */
export interface GradingDeclaration extends Declaration<Omit<DeclaredSettings, 'shard' | 'gradedWith'>> {
  readonly key: Key | undefined
  readonly dateOrder: DayOrder | undefined
  readonly otherExports?: OtherExports
  readonly downloads: readonly DeclaredDownload[]
  /** The answers files, by the name of their exam. An exam is listed once one of its files exists. */
  readonly answers: ReadonlyMap<string, readonly AnswersSource[]>
}

export interface DeclaredDownload {
  /** The name of its assignment. */
  readonly assignment: string
  readonly download: ReadDownload
  /** Its place in the class file, if there is one. */
  readonly source?: YamlValue
}

/** What reading a declaration needs to know about the run. */
export interface RunInputs {
  /** The results directory. */
  readonly out: string
  readonly earlier: StoredTerm | undefined
  readonly revisions: Revisions
  readonly compare: DownloadOptions['compare']
  readonly anyway: boolean
}
