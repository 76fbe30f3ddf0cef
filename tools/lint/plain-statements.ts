import type { Node, Rule } from './rule.ts'

/** The places where an assignment is the whole point, such as `() => (isOpen = true)`. */
const statementLike = ':matches(ExpressionStatement, ForStatement, ArrowFunctionExpression, SequenceExpression)'

const hiddenEffects = [
  // Lazy initialization, as in `return (cached ??= load())`, is a common idiom.
  `:not(${statementLike}) > AssignmentExpression[operator!='??=']`,
  // `(0, eval)` is how JavaScript spells an indirect eval.
  ":not(ForStatement) > SequenceExpression[expressions.1.name!='eval']",
  'ExpressionStatement > :matches(LogicalExpression, ConditionalExpression)',
]

export const plainStatements: Rule = {
  meta: { type: 'suggestion', docs: { description: 'disallow side effects inside expressions' } },
  create: (context) => ({
    [hiddenEffects.join(', ')]: (node: Node) =>
      context.report({ node, message: 'Give this side effect its own statement, where a reader will see it.' }),
  }),
}
