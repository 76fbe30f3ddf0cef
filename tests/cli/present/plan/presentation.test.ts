import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { builtInPlans, findPlan } from '../../../../cli/present/plan/find-plan.ts'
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

  test('has none of the notes of a plan without a lecture', () => {
    expect(publicNotes('half-day')).toBe('')
    expect(resolvePresentation(undefined, 'half-day').plan.workshop.hasCaptions).toBeUndefined()
  })

  test.each([
    ['includes the lecture', 'agenda:\n- plan: lecture\n'],
    ['is a copy of the lecture', readFileSync(findPlan('lecture').path, 'utf8').replaceAll('**DO**', '**DO** Smile.')],
  ])('has the lecture’s lines, but not the presenter’s own, in a plan that %s', (_, yaml) => {
    const indent = /^( *)- (?:plan|module)/m.exec(yaml)[1]
    const plan = writePlan('lecture.yaml', `${yaml}${indent}- {break: 5, notes: "- **SAY** A secret."}`)
    expect(resolvePresentation(undefined, plan).page.head(true)).toContain('A secret')
    expect(publicNotes(plan)).toBe(publicNotes('lecture'))
  })

  test('keeps the captions of a slide with a new title, but not of one with reworded notes', () => {
    const changes = '[{slide: flooding, title: Ours}, {slide: fanout, notes: "- **SAY** Our budget."}]'
    const plan = writePlan('reworded.yaml', `agenda:\n- plan: lecture\ncourse-slides: ${changes}`)
    const { slides } = resolvePresentation(undefined, plan)
    expect(slides.filter(({ isCaptioned }) => !isCaptioned).map(({ id }) => id)).toEqual(['03-gossip/fanout'])
    expect(publicNotes(plan)).not.toContain('Our budget')
  })
})

test.each([
  ['a break', 'break: 5', ['course/cover', 'course/agenda', 'course/end']],
  ['a lab', 'lab: 03-gossip', ['course/cover']],
])(
  "a plan that adds %s to the lecture keeps only those of the lecture's framing notes that are still true",
  (_, step, ids) => {
    const { slides } = resolvePresentation(undefined, writePlan('more.yaml', `agenda:\n- plan: lecture\n- ${step}`))
    expect(slides.filter(({ id, notesHtml }) => id.startsWith('course/') && notesHtml).map(({ id }) => id)).toEqual(ids)
  },
)
