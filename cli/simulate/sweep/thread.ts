/** Starts a worker of a sweep. The hook for the built engine only works in the thread that sets it, and before the import. */
import { loadBuiltEngine } from '../../shared/engine-build.ts'

loadBuiltEngine()
await import('./worker.ts')
