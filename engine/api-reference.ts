/** TypeDoc's entry point, which merges the entry points that the API reference documents. */
export * from './index.ts'
export * from './judging/subject/index.ts'
export * from './measures/index.ts'
export * from './protocols/index.ts'
export * from './scenarios/index.ts'
export * from './testing/index.ts'
// The protocols have a `Site` too, and a page needs a unique name.
export type { Site } from './index.ts'
