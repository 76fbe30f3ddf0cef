import type { RulePrompts } from './rule-prompt.ts'

export const hello: RulePrompts = {
  'hello/welcome': ['Doesn’t send one welcome', 'How does the sender learn that its hello arrived?'],
  'hello/only-hello': ['Replies to other messages', 'What happens if two nodes both answer everything?'],
}
