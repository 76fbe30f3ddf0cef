import type { RulePrompts } from './rule-prompt.ts'

export const multiaddr: RulePrompts = {
  'multiaddr/encode-varint': ['Encodes a varint incorrectly', 'How will the reader know that more bytes follow?'],
  'multiaddr/decode-varint': ['Decodes a varint incorrectly', 'What is each of these bytes worth?'],
  'multiaddr/encode': ['Encodes an address incorrectly', 'How will the reader find the end of each value?'],
  'multiaddr/varint-too-long': ['Accepts an overlong varint', 'How long could a peer keep the decoder reading?'],
  'multiaddr/parse': ['Parses the text incorrectly', 'Does every protocol take a value?'],
  'multiaddr/decode': ['Decodes the bytes incorrectly', 'Where does the next component begin?'],
  'multiaddr/reject-bad-text': ['Mishandles invalid text', 'Where does this address first go wrong?'],
  'multiaddr/reject-bad-bytes': ['Mishandles invalid bytes', 'What do these bytes claim, and is it true?'],
  'multiaddr/plan-dial': ['Makes the wrong dial plan', 'What does each layer of this address provide?'],
  'multiaddr/reject-undialable': ['Mishandles an undialable address', 'What would happen if you tried to dial this?'],
  'multiaddr/wasted-dials': ['Wastes dials', 'Which dials are likely to fail together?'],
  'multiaddr/unsupported-plan': ['Keeps an unsupported plan', 'What can this dialer actually open?'],
  'multiaddr/only-given-plans': ['Returns an unexpected plan', 'What may a ranking change about its input?'],
  'multiaddr/dropped-plan': ['Drops a usable plan', 'What if all of the better plans fail?'],
  'multiaddr/best-plan-first': ['Ranks the wrong plan first', 'What makes one connection better than another?'],
}
