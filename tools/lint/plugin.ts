/** Our own rules, as a plugin of oxlint. */
import { importDirection } from './import-direction.ts'
import { mainEntry } from './main-entry.ts'
import type { Node, Rule, Syntax } from './rule.ts'

/** ESLint has a rule of this name, and oxlint does not. */
const noRestrictedSyntax: Rule = {
  meta: { type: 'problem', schema: { type: 'array' }, docs: { description: 'no code matches one of the selectors' } },
  create: (context) =>
    Object.fromEntries(
      (context.options as readonly Syntax[]).map(({ selector, message }) => [
        selector,
        (node: Node) => context.report({ node, message }),
      ]),
    ),
}

export default {
  meta: { name: 'peerlab' },
  rules: { 'import-direction': importDirection, 'main-entry': mainEntry, 'no-restricted-syntax': noRestrictedSyntax },
}
