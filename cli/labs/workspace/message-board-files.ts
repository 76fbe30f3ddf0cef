import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { messageBoard } from '../../../course/labs/message-board.ts'
import { findStarter } from '../../../course/labs/starter.ts'
import { readText } from '../../../shared/read-text.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { projectRoot } from '../../shared/project.ts'

/** The files that a student edits, each with its starter's blob ID from `git hash-object`. */
export const boardStarters: { readonly [file: string]: string } = {
  'src/board.ts': '2f3d7cdfac88d7793f7df53c006302cc5426adaf',
  'test/puzzles/why-wont-it-connect.test.ts': '9001e98d30e2e2844634fa4b08a34bb1266f1c93',
}

/** We list the files by name, because the directory may also hold the user's own code, keys, and dependencies. */
const providedFiles = [
  'README.md',
  'HINTS.md',
  'package.json',
  'check-node.js',
  'tsconfig.json',
  'vitest.config.ts',
  'src/addresses.ts',
  'src/format.ts',
  'src/gossip.ts',
  'src/lock.ts',
  'src/main.ts',
  'src/poll.ts',
  'src/port.ts',
  'src/protocol.ts',
  'src/recovery.ts',
  'src/run-relay.ts',
  'src/store.ts',
  'src/terminal.ts',
  'src/types.ts',
  'test/core/0-provided.test.ts',
  'test/core/1-identity.test.ts',
  'test/core/2-gossip.test.ts',
  'test/core/3-sync.test.ts',
  'test/core/4-discovery.test.ts',
  'test/stretch/5-relay.test.ts',
  'test/stretch/6-abuse.test.ts',
  'test/stretch/7-recovery.test.ts',
  'test/support/gossip.ts',
  'test/support/link.ts',
  'test/support/nodes.ts',
  'test/support/sync.ts',
  'test/support/wait.ts',
]

/** A student's copy of the project. It has the original starters, even if the user has solved them in this clone. */
export function messageBoardFiles(root = projectRoot): [path: string, text: string][] {
  return [...providedFiles, ...Object.keys(boardStarters)].map((file) => {
    const path = `${messageBoard.dir}/${file}`
    const text =
      file in boardStarters
        ? findStarter(root, { id: messageBoard.id, starter: boardStarters }, file)
        : readIfPresent(join(root, path))
    if (text !== undefined) return [path, text]
    throw new ExecutionError(
      `Couldn't find the original of ${path} in ${root}.`,
      'Restore the file with Git, which discards your edits to it, or run this command in a new copy of Peerlab.',
    )
  })
}

const readIfPresent = (path: string): string | undefined => (existsSync(path) ? readText(path) : undefined)
