import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { findScenario } from '@peerlab/engine'
import { assert, expect, test } from 'vitest'
import { Command } from '../../../cli/shared/help/command.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { cliReference } from '../../../tools/reference/cli-reference.ts'
import { referencePages } from '../../../tools/reference/reference-pages.ts'
import { scenarioReference } from '../../../tools/reference/scenario-reference.ts'

test.each(Object.entries(referencePages()))('%s matches the code that it is generated from', (path, expected) => {
  const actual = readFileSync(join(projectRoot, path), 'utf8')
  assert(actual === expected, `${path} is out of date. To regenerate it, run: npm run generate`)
})

test('the CLI reference shows literals as code, links to the manual, and escapes table syntax', () => {
  const program = new Command('peerlab')
  program.command('demo').option('--mode <a|b>', 'Like "demo --all" if n < 2*k (see docs/arena.md)', 'a')
  expect(cliReference(program)).toContain(
    '| `--mode <a\\|b>` | Like `demo --all` if n &lt; 2\\*k (see [docs/arena.md](arena.md)) (default: a) |',
  )
})

test("the scenario reference shows a parameter's label as plain text, with its type, range, default, and unit", () => {
  const delay = { type: 'integer', label: '<b> | $x$', min: 1, max: 5000, default: 20, unit: 'ms' } as const
  expect(scenarioReference([{ ...findScenario('hello'), parameters: { delay } }])).toContain(
    '| `delay` | &lt;b> \\| \\$x\\$ | integer | 1 to 5000 | `20` | ms |',
  )
})
