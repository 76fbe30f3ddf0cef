/** Windows lets an ordinary user create junctions, but no symbolic links, and `npm test` has to pass for that user. */
import type { Rule } from './rule.ts'

const message =
  "Windows refuses symbolic links. Pass 'junction' to link a directory, or use test.skipIf(process.platform === 'win32')."

export const noSymlinksOnWindows: Rule = {
  meta: { type: 'problem', schema: [], docs: { description: 'disallow symbolic links in tests that run on Windows' } },
  create: (context) => ({
    CallExpression(node) {
      const { sourceCode } = context
      const name = node.callee.type === 'MemberExpression' ? node.callee.property : node.callee
      if (name.type !== 'Identifier' || !['symlink', 'symlinkSync'].includes(name.name)) return
      const [, , type] = node.arguments
      if (type?.type === 'Literal' && type.value === 'junction') return
      const isSkipped = sourceCode
        .getAncestors(node)
        .some(
          (each) => 'callee' in each && /^\w+\.skipIf\(\s*process\.platform === 'win32'/.test(sourceCode.getText(each)),
        )
      if (!isSkipped) context.report({ node, message })
    },
  }),
}
