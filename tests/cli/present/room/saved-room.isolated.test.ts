import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Context } from '../../../../cli/shared/context.ts'
import { openSession, sessionsDir } from '../../../../cli/present/room/saved-room.ts'
import { workspaceRoot } from '../../../../cli/shared/project.ts'
import { getOrCreatePresenterToken } from '../../../../stage/http/presenter-token.ts'
import { Store } from '../../../../stage/session/store.ts'

mkdirSync(sessionsDir, { recursive: true })

test.each([
  ['a newer Peerlab saved it', 3030, '{"peerlab":"room","version":4}\n["votes q","1",0]'],
  ['its first line is damaged', 3031, '{"peerl\n["votes q","1",0]'],
])("the server starts a new session and leaves the saved session's file unchanged if %s", (reason, port, text) => {
  const file = join(sessionsDir, `2020-01-01T09-00-00.000Z-${port}-course.jsonl`)
  writeFileSync(file, text)
  const printed: string[] = []
  const stream = { line: (line: string) => printed.push(line) }
  const store = openSession({ out: stream, err: stream } as unknown as Context, {
    port,
    shows: undefined,
    slides: [],
    command: '',
  })
  store.table('votes q').set('2', 1)
  expect(printed[0]).toContain(`${file}: ${reason}`)
  expect(readFileSync(file, 'utf8')).toBe(text)
  expect([...new Store(store.file).table('votes q')]).toEqual([['2', 1]])
})

test('replaces an empty presenter token, which anyone could guess', () => {
  writeFileSync(join(workspaceRoot, '.peerlab', 'leader-key'), '')
  expect(getOrCreatePresenterToken(workspaceRoot)).toHaveLength(22)
})
