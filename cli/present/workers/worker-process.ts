/** Runs each job that its parent sends, and exits when the parent disconnects. */
import { messageOf } from '../../../shared/contain.ts'
import { RejectedRequestError } from '../../../stage/http/parse-request.ts'
import { loadBuiltEngine } from '../../shared/engine-build.ts'
import { tryRemoveFolder } from '../../shared/remove-folder.ts'
import { jobs, type JobRequest, type JobResponse } from './jobs.ts'

// Setting these only now lets the TypeScript loader keep its cache in the usual temporary directory.
const tempDir = process.argv[2]!
Object.assign(process.env, { TMPDIR: tempDir, TEMP: tempDir })
process.once('disconnect', () => {
  process.once('exit', () => tryRemoveFolder(tempDir))
  process.exit()
})
loadBuiltEngine()
process.on('message', (request: JobRequest) => void run(request).then((response) => process.send!(response)))

async function run({ name, args }: JobRequest): Promise<JobResponse> {
  try {
    return { result: await Reflect.apply(await jobs[name](), undefined, args) }
  } catch (error) {
    return { error: messageOf(error), isRefusal: error instanceof RejectedRequestError }
  }
}
