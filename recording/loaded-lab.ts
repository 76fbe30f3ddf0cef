import { sha256, type SubstituteProtocol } from '@peerlab/engine'
import { substituteWith, type Subject } from '@peerlab/engine/judging'
import type { SourceLocator } from './debugger/tracer.ts'

/** A student's lab code, ready to run. `code` is a prefix of the source's SHA-256 hash. */
export interface LoadedLab {
  readonly subject: Subject
  readonly substitute: SubstituteProtocol
  readonly className: string
  readonly code: string
  readonly locator?: SourceLocator
}

/** @param className the name of the exported protocol class */
export function labOfSubject(subject: Subject, className: string, source: string): LoadedLab {
  return { subject, substitute: substituteWith(subject, { class: className }), className, code: hashSource(source) }
}

export function hashSource(source: string): string {
  const digest = sha256(new TextEncoder().encode(source)).subarray(0, 6)
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('')
}
