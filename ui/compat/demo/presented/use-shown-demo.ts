export * from '../../../demo/presented/use-shown-demo.ts'

export { shownDemo, type DemoResult } from '../../../demo/presented/shown-demo.ts'
