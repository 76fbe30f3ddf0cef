import { discovery } from './discovery.ts'
import { dos } from './dos.ts'
import { download } from './download.ts'
import { eclipse } from './eclipse.ts'
import { general } from './general.ts'
import { gossip } from './gossip.ts'
import { hello } from './hello.ts'
import { kademlia } from './kademlia.ts'
import { multiaddr } from './multiaddr.ts'
import { nat } from './nat.ts'
import { partitions } from './partitions.ts'
import { scoring } from './scoring.ts'
import { wire } from './wire.ts'
import type { RulePrompts } from './rule-prompt.ts'

export const rulePrompts: RulePrompts = {
  ...general,
  ...hello,
  ...download,
  ...discovery,
  ...gossip,
  ...partitions,
  ...eclipse,
  ...multiaddr,
  ...kademlia,
  ...wire,
  ...nat,
  ...dos,
  ...scoring,
}

/** Returns undefined for a rule that has no prompt, such as an author's. */
export function findRulePrompt(rule: string): { readonly label: string; readonly question: string } | undefined {
  if (!Object.hasOwn(rulePrompts, rule)) return undefined
  const [label, question] = rulePrompts[rule]!
  return { label, question }
}
