export * from '../../../labs/code/compile.ts'

export type { CompileError } from '../../../labs/code/compile-error.ts'
