import type { RulePrompts } from './rule-prompt.ts'

export const scoring: RulePrompts = {
  'scoring/valid-parameters': ['Uses invalid parameters', 'Which parameters reward a peer, and which penalize it?'],
  'scoring/stays-on': ['Turns the delivery penalty off', 'What would a silent peer in the mesh lose?'],
  'scoring/spare-honest-peers': ['Penalizes honest peers', 'How much can an honest peer deliver on this topic?'],
  'scoring/evict-attackers': ['Attackers stay in the mesh', 'What keeps the attacker’s score from going negative?'],
}
