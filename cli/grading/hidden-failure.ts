/**
 * Everything that a report says about a failure in a hidden test. A finding's text is off limits, because it quotes the
 * test's inputs, and so is anything that the code produced, because the code can copy those inputs into an error.
 */
import { findRulePrompt } from '../../course/labs/rule-prompts.ts'
import type { Status, TaskVerdict } from './report.ts'

export interface HiddenFacts {
  /** The broken rule's ID, which is a constant in the checks. */
  readonly rule?: string | undefined
  /** The violated property's title, which may contain values that were drawn from the key. */
  readonly property?: string | undefined
  /** The titles of the properties that the task's public tests checked. */
  readonly publicProperties?: readonly string[]
  readonly hasFuzzer?: boolean
}

/** Gives the same result for every key under which the code breaks the same rule. */
export function hiddenFailure(
  lab: string,
  task: string,
  status: Status,
  { rule, property = '', publicProperties = [], hasFuzzer = false }: HiddenFacts,
): TaskVerdict & { readonly message: string } {
  const prompt = rule === undefined ? undefined : findRulePrompt(rule)
  const fields = {
    property: publicProperties.map(maskNumbers).find((title) => title === maskNumbers(property)),
    rule: prompt ? `${prompt.label} (${rule})` : rule && maskNumbers(rule),
    happened: `the public tests of "${task}" pass, but a hidden test fails, and its inputs are secret`,
    hint: prompt?.question,
    next: hasFuzzer
      ? `Reread the lab's rules, and search for a failing run with: npx peerlab lab fuzz ${lab}`
      : "Reread the lab's rules, and test your code with other inputs, including edge cases.",
  }
  const lines = Object.entries(fields).flatMap(([name, text]) => (text ? `${name.padEnd(9)} ${text}` : []))
  return { task, status, message: lines.join('\n'), isHidden: true }
}

/** A limit can differ between the public and the hidden tests. Names such as `base58` stay as they are. */
function maskNumbers(text: string): string {
  return text.replace(/\b\d+(?:[.,]\d+)*/g, 'N')
}
