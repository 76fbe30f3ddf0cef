import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { namesIn } from '../../shared/list-files.ts'
import { readText } from '../../shared/read-text.ts'
import { generalPrompts, type RulePrompts } from './general-prompts.ts'

const labsDir = join(import.meta.dirname, '..', '..', 'labs')
let prompts: RulePrompts | undefined

/** Returns the shared prompts, and those in each built-in lab's `contract/prompts.json`. */
export function rulePrompts(): RulePrompts {
  return (prompts ??= Object.assign({}, generalPrompts, ...namesIn(labsDir).map(readLabPrompts)) as RulePrompts)
}

/** Returns undefined for a rule that has no prompt, such as an author's. */
export function findRulePrompt(rule: string): { readonly label: string; readonly question: string } | undefined {
  if (!Object.hasOwn(rulePrompts(), rule)) return undefined
  const [label, question] = rulePrompts()[rule]!
  return { label, question }
}

function readLabPrompts(lab: string): RulePrompts {
  const path = join(labsDir, lab, 'contract', 'prompts.json')
  return existsSync(path) ? (JSON.parse(readText(path)) as RulePrompts) : {}
}
