import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { builtInPlans } from '../../../../cli/present/plan/find-plan.ts'
import { resolvePresentation } from '../../../../cli/present/plan/presentation.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const dir = createTempDir()

function writePlan(name: string, yaml: string): string {
  writeFileSync(join(dir, name), yaml)
  return join(dir, name)
}

/** Returns all notes in the page that a build without notes, or a participant, gets. */
function publicNotes(plan: string): string {
  const head = resolvePresentation(undefined, plan).page.head(false)
  const notes = head.match(/(?<="notesHtml":)"(?:[^"\\]|\\.)*"/g) ?? []
  return notes.map((json) => JSON.parse(json)).join('')
}

describe('a page without notes', () => {
  test.each(builtInPlans().flatMap(({ id }) => (id.startsWith('lecture') ? id : [])))(
    'keeps the spoken lines of %s, and nothing else',
    (plan) => {
      const notes = publicNotes(plan)
      expect(notes).toContain('<strong>SAY</strong>')
      expect(notes.replace(/<li><strong>(?:(?:SAY|ASK)<\/strong>.*?|NEXT<\/strong>)<\/li>|<\/?ul>/gs, '')).toBe('')
    },
  )

  test('has none of the notes of another built-in plan', () => {
    expect(publicNotes('workshop')).toBe('')
  })

  test('has none of the notes of a user’s plan, even if it’s named lecture and includes the lecture', () => {
    const plan = writePlan('lecture.yaml', 'agenda:\n- plan: lecture\n- {break: 5, notes: "- **SAY** A secret."}')
    expect(resolvePresentation(undefined, plan).page.head(true)).toContain('A secret')
    expect(publicNotes(plan)).toBe('')
  })
})
