import type { Acceptance } from './review-advisories.ts'

/** The advisories that we can't fix yet. SECURITY.md explains when one belongs here. */
export const acceptedAdvisories: readonly Acceptance[] = []
