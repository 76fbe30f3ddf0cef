import type { RuleTester } from 'oxlint/plugins-dev'

/** oxlint does not export this type by name. */
export type Rule = Parameters<RuleTester['run']>[1]

/** A part of the code that a rule can report. */
export type Node = { readonly range: [start: number, end: number] }

/** Code that is not allowed, as a selector of ESLint, and what to use instead. */
export type Syntax = { readonly selector: string; readonly message: string }
