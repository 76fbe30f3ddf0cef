/** The result of one `peerlab doctor` check. */
export interface DoctorResult {
  /** The check's ID in the JSON output. */
  readonly check: string
  /** A sentence that describes the result. */
  readonly message: string
  /** Set if the slides and labs work, but an optional feature doesn't. */
  readonly isWarning?: true
  /** How to fix the problem. Present only if the check failed. */
  readonly fix?: string
}
