import { test } from 'vitest'
import { readPlan } from '../../../../cli/present/plan/read-plan.ts'
import { expectMessages, normalizePaths } from '../../../support/transcript.ts'
import { restoreAfterEach } from '../../support/fakes.ts'
import { usePlanDir } from './plan-dir.ts'

restoreAfterEach()
const { dir, write, writeCourse } = usePlanDir()

const script = "<script setup>import { guess, review } from './questions.ts'</script>\n\n"
write('questions.ts', "export const guess = { id: 'reach' }\nexport const review = [{ needs: ['pull'] }]")
const course = writeCourse([
  'cover',
  'title\nmodule: 01-shapes\nlayout: cover',
  'intro',
  'star\npart: Shapes\naliases: [hub]',
  'tree',
  'recap\npart: Review\nneeds: star',
  'outlook\nneeds: recap',
  'title\nmodule: 02-spread\nlayout: cover',
  'intro',
  ['predict', `${script}<Predict :prediction="guess" />`],
  ['push\naliases: [old-push]', `${script}<PredictResult :prediction="guess" />`],
  'pull',
  ['quiz', `${script}<Quiz :questions="review" />`],
  'task\nlab: 03-gossip',
  'demo\nlab: 03-gossip',
  ...['agenda', 'own', 'setup', 'timer', 'break', 'end'].map((id) => `${id}\ntemplate: true`),
])
write('hands-on.yaml', 'agenda: [{module: 2, only: task}, {lab: 03-gossip}, {module: 2, only: demo}]')
write(
  'talk.yaml',
  `agenda:
  - {module: 1, title: First, only: [intro, star, recap, outlook]}
  - {module: 2, only: [{slide: intro, notes: 'After slide #pull.'}, pull]}`,
)

function warningsFor(plan: string): readonly string[] {
  process.chdir(dir)
  write('plan.yaml', plan)
  return readPlan('plan.yaml', course).warnings.map(
    (warning) => `Warning: ${normalizePaths(warning, { dir }).replaceAll('<dir>/', '')}`,
  )
}

test('a mistake in a plan is reported with its line, its value, and a fix', () =>
  expectMessages(import.meta.dirname, 'plan-errors.txt', warningsFor))

test("a mistake in a plan's own slides is reported with its line, its value, and a fix", () =>
  expectMessages(import.meta.dirname, 'slide-errors.txt', (markdown) => {
    write('a.md', `# Café\n\n${markdown}`)
    return warningsFor('agenda: [{slides: a.md}, {module: 1, only: star}]')
  }))
