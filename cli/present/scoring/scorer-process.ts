/** Scores each version that its parent sends, and exits when the parent disconnects. */
import { messageOf } from '../../../shared/contain.ts'
import type { ScoredVersion } from '../../../stage/submissions/session-submissions.ts'
import { loadBuiltEngine } from '../../shared/engine-build.ts'

process.once('disconnect', () => process.exit())
loadBuiltEngine()
const loading = import('./score-submission.ts')
process.on('message', (version: ScoredVersion) => {
  loading
    .then(({ scoreSubmission }) => scoreSubmission(version))
    .then(
      (result) => process.send!(result),
      (error: unknown) => process.send!({ error: messageOf(error) }),
    )
})
