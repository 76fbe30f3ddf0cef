/** Shares the labs of the workspace's plan.yaml on a port. It serves no slides. */
import { join } from 'node:path'
import { labsOf, resolvePresentation } from '../../../../cli/present/plan/presentation.ts'
import { labServices } from '../../../../cli/present/start/lab-services.ts'
import { shareLabs } from '../../../../cli/present/start/share-labs.ts'
import { createContext } from '../../../../cli/shared/context.ts'
import { workspaceRoot } from '../../../../cli/shared/project.ts'
import { StageServer } from '../../../../stage/stage-server.ts'
import { SubmissionLog } from '../../../../stage/submissions/submission-log.ts'
import { ForegroundPool } from '../../support/foreground-pool.ts'

const [port, answers] = process.argv.slice(2)
const workers = new ForegroundPool()
const labs = labsOf(resolvePresentation(undefined, 'plan.yaml'))
const { signal } = new AbortController()
const server = new StageServer({
  ...labServices(workers),
  ...shareLabs(createContext([]), workers, { ...labs, answers: answers === 'true', signal }),
  submissions: () => new SubmissionLog(join(workspaceRoot, 'test.submissions')),
  workspace: workspaceRoot,
  port: Number(port),
  shared: { key: 'key', host: () => '127.0.0.1' },
})
process.once('SIGTERM', () => void Promise.all([server.close(), workers.close()]).then(() => process.exit()))
await server.listen()
console.log('Listening.')
