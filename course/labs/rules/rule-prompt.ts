/**
 * What the lab board says about each rule, by rule ID.
 *
 * The label has up to 40 characters. It names what the code does rather than why, because different bugs can break one
 * rule. The question has up to 90. It goes on the projector beside any run that breaks the rule, so it names no node
 * and doesn't give away the fix.
 */
export type RulePrompts = Readonly<Record<string, readonly [label: string, question: string]>>
