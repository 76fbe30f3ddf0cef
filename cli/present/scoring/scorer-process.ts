/** Scores each version that its parent sends, and exits when the parent disconnects. */
import { messageOf } from '../../../shared/contain.ts'
import type { Version } from '../../../stage/submissions/submission-log.ts'
import { loadBuiltEngine } from '../../shared/engine-build.ts'

process.once('disconnect', () => process.exit())
loadBuiltEngine()
const loading = import('./score-submission.ts')
process.on('message', (version: Pick<Version, 'lab' | 'files'>) => {
  loading
    .then(({ scoreSubmission }) => scoreSubmission(version))
    .then(
      (result) => process.send!(result),
      (error: unknown) => process.send!({ error: messageOf(error) }),
    )
})
