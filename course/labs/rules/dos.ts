import type { RulePrompts } from './rule-prompt.ts'

export const dos: RulePrompts = {
  'dos/rate-limit': ['Admits a peer with no tokens', 'How much has this peer earned, and how much has it spent?'],
  'dos/admit-new-peers': ['Rejects a new peer', 'How does an honest newcomer get started?'],
  'dos/graylist-recovery': ['Rejects a peer in good standing', 'What should time do to a bad score?'],
  'dos/admit-with-token': ['Rejects a peer that has tokens', 'If you count by hand, what is in this peer’s bucket?'],
  'dos/wait-for-all-parts': ['Serves an incomplete request', 'How does the server know that a request is complete?'],
  'dos/concurrent-requests': ['Mixes up a peer’s requests', 'What identifies a request?'],
  'dos/hold-queue-slot': ['Doesn’t count incomplete requests', 'What does an unfinished request cost the server?'],
  'dos/release-queue-slot': ['Leaks queue slots', 'In which ways can a request end?'],
  'dos/serve-complete-requests': ['Drops a complete request', 'What did this client do wrong, if anything?'],
  'dos/cumulative-deadline': ['Gets a part’s deadline wrong', 'From which moment should a client’s time be counted?'],
  'dos/extend-deadline': ['Doesn’t extend the deadline', 'What does a client earn with each part?'],
  'dos/ignore-stray-parts': ['Accepts a part out of sequence', 'Did this part bring the request closer to completion?'],
  'dos/drop-late-requests': ['Waits too long for a part', 'How cheaply can an attacker hold a slot?'],
  'dos/serve-in-turn': ['Serves at the wrong pace', 'How many requests can the server work on at once?'],
  'dos/serve-or-reject': ['Loses a request', 'What became of this request?'],
  'dos/rejected-but-served': ['Serves a rejected request', 'What did the rejection save?'],
  'dos/reject-silently': [
    'Replies to a rejected request',
    'What does each reply cost during a flood, and who gets it?',
  ],
  'dos/serve-honest-peers': ['Doesn’t serve honest peers', 'With no attack under way, what stops this request?'],
  'dos/report-rejected-peer': ['Reports the wrong peer', 'What would an operator need from this report?'],
  'dos/report-malformed': [
    'Mishandles a malformed request',
    'What can a peer put in a message, whatever its type says?',
  ],
  'dos/graylist': ['Admits a graylisted peer', 'What should a peer’s history cost it?'],
  'dos/availability': ['Honest requests starve', 'Who is using the server’s time?'],
  'dos/limit-new-peers': ['New identities bypass the limit', 'What does a new identity cost an attacker?'],
  'dos/give-up-stalled-request': ['Keeps a stalled request', 'What does it cost an attacker to hold a slot?'],
}
