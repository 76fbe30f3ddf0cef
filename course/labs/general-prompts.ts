/**
 * What the lab board says about each rule, by rule ID.
 *
 * The label has up to 40 characters. It names what the code does rather than why, because different bugs can break one
 * rule. The question has up to 90. It goes on the projector beside any run that breaks the rule, so it names no node
 * and doesn't give away the fix.
 */
export type RulePrompts = Readonly<Record<string, readonly [label: string, question: string]>>

/** The rules that every lab shares. */
export const generalPrompts: RulePrompts = {
  'code/compile': ['Doesn’t compile', 'What does the first error say, and which line does it name?'],
  'code/checker': ['The checker didn’t start', 'Does it start after a reload, or in another browser?'],
  'code/help': ['Asked for help, with no failing check', 'What have you tried so far?'],
  'code/timeout': ['Never finishes', 'What has to change for each of your loops to end?'],
  'code/handler-throws': ['A handler throws', 'What did the line that threw assume about its input?'],
  'code/function-throws': ['A function throws', 'Which input did the function not expect?'],
  'code/missing-export': ['An export is missing', 'How do the checks find your code?'],
  'input/immutable': ['Modifies a received message', 'Who else might be holding the same object?'],
  'input/reject-malformed': [
    'Mishandles a malformed message',
    'What can a peer put in a message, whatever its type says?',
  ],
  'output/known-address': ['Sends to an unknown address', 'Where can a node learn an address?'],
  'output/message-shape': ['Sends a malformed message', 'What does the receiver expect to find in this message?'],
  'output/report-shape': ['Makes a malformed report', 'What does the application expect to find in this report?'],
  'output/result-shape': ['Returns the wrong kind of value', 'What will the caller do with this result?'],
  'output/plain-data': ['Returns more than plain data', 'Which values survive a trip over the network?'],
  'run/nothing-to-check': ['The run has nothing to check', 'What has to happen before this task can even start?'],
  'run/settles': ['The network never goes quiet', 'What would make the last message the last one?'],
  'state/leak': ['State keeps growing', 'What will this node still be holding in a week?'],
}
