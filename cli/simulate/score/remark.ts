export interface Remark {
  /** A note doesn't affect the exit code. `incomplete` means that a check couldn't be done. */
  readonly level: 'finding' | 'incomplete' | 'note'
  readonly id: string
  readonly message: string
  /** The topics that it applies to, if it's about each of them separately. */
  readonly topics?: readonly string[]
  /** The user's reason for accepting a finding, which turns it into a note. */
  readonly accepted?: string
}

export function finding(id: string, ...sentences: readonly string[]): Remark {
  return { level: 'finding', id, message: sentences.join(' ') }
}

export function note(id: string, ...sentences: readonly string[]): Remark {
  return { ...finding(id, ...sentences), level: 'note' }
}

export function incomplete(id: string, ...sentences: readonly string[]): Remark {
  return { ...finding(id, ...sentences), level: 'incomplete' }
}
