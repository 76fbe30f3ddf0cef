/** The oxlint plugin that provides Peerlab's custom rules. */
import { browserSupport } from './browser-support.ts'
import { importDirection } from './import-direction.ts'
import { noSymlinksOnWindows } from './no-symlinks-on-windows.ts'
import { plainStatements } from './plain-statements.ts'
import type { Node, Rule, Syntax } from './rule.ts'

/** Reimplements ESLint's rule of the same name, which oxlint lacks. */
const noRestrictedSyntax: Rule = {
  meta: {
    type: 'problem',
    schema: { type: 'array' },
    docs: { description: 'disallow syntax that matches the given selectors' },
  },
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
  rules: {
    'browser-support': browserSupport,
    'import-direction': importDirection,
    'no-restricted-syntax': noRestrictedSyntax,
    'no-symlinks-on-windows': noSymlinksOnWindows,
    'plain-statements': plainStatements,
  },
}
