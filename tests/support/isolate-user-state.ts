/**
 * A clone is also a student's workspace, with their code in `labs/` and their progress in `.peerlab/`. This setup file
 * gives each test process, and its children, a temporary workspace instead. It has to run before the CLI is imported.
 */
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, inject } from 'vitest'
import { copyDirectory } from '../../shared/copy-directory.ts'
import { assertNoUserStateAccess } from './guard-user-state.ts'

const workspace = `${inject('starterWorkspace')}-${process.pid}`
if (!existsSync(workspace)) copyDirectory(inject('starterWorkspace'), workspace)
// The previous test file in this process may have saved progress.
rmSync(join(workspace, '.peerlab'), { recursive: true, force: true })
process.env['PEERLAB_WORKSPACE'] = workspace

afterEach(assertNoUserStateAccess)
