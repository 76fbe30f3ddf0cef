import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'

/** The message board has no manifest to list these. */
const boardStarters = ['src/board.ts', 'test/puzzles/why-wont-it-connect.test.ts']

/**
 * A ZIP download has no Git history to restore a starter from, so we save the starters before the student edits them.
 * course/labs/starter.ts reads the copies.
 */
export function saveDownloadedStarters(root) {
  const labsDir = join(root, 'labs')
  if (existsSync(join(root, '.git')) || !existsSync(labsDir)) return
  for (const lab of readdirSync(labsDir)) {
    try {
      saveLab(join(labsDir, lab), join(root, '.peerlab', 'starters'))
    } catch {
      // A lab with a missing or damaged file mustn't fail the install.
    }
  }
}

function saveLab(labDir, savedDir) {
  const read = (file) => readFileSync(join(labDir, file), 'utf8').replace(/\r\n/g, '\n')
  mkdirSync(savedDir, { recursive: true })
  const starter = basename(labDir) === 'message-board' ? undefined : JSON.parse(read('manifest.json')).starter
  for (const file of starter === undefined ? boardStarters : Object.keys(starter)) {
    const bytes = Buffer.from(read(file))
    const id = createHash('sha1').update(`blob ${bytes.length}\0`).update(bytes).digest('hex')
    if (starter === undefined || id === starter[file]) writeFileSync(join(savedDir, id), bytes)
  }
}
