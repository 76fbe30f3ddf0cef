/** Two warm-up questions on prerequisites, three review questions on this module, and two on earlier ones. */
import type { QuizQuestion } from '@peerlab/ui/components'

export const priorKnowledge: readonly QuizQuestion[] = [
  {
    question:
      'Your RPC server handles 100 requests per second, but 600 keep arriving. You make its queue ten times longer. What changes?',
    options: [
      { text: 'Latency rises, and drops continue', right: true },
      { text: 'Far fewer requests are dropped' },
      { text: 'Throughput rises' },
    ],
    because:
      'A queue only absorbs bursts. Once it’s full, 500 requests per second are still dropped, and the rest wait ten times longer.',
  },
  {
    question:
      'Your UDP service automatically bans any address that sends a malformed packet. What can an attacker do with that?',
    options: [
      { text: 'Nothing, it only bans itself' },
      { text: 'Get your best peers banned', right: true },
      { text: 'Only evade it by renting addresses' },
    ],
    order: [0, 2, 1],
    because:
      'A sender can spoof any source address. An address is verified only once it echoes something that you sent there.',
  },
]

export const review: readonly QuizQuestion[] = [
  {
    needs: ['token-bucket'],
    question:
      'A token bucket holds 100 tokens and refills at 10 per second. How many requests can it admit in 30 seconds?',
    options: [{ text: 'Never more than 300' }, { text: 'As many as 400', right: true }, { text: 'As many as 3,000' }],
    because:
      'The most is b + r·t = 100 + 10 · 30, if the bucket starts full. An empty one admits only the refill of 300.',
  },
  {
    needs: ['ip-spoofing', 'address-validation'],
    question: 'You rate-limit each address, but the attacker switches to spoofed ones. What still helps?',
    options: [
      { text: 'A lower limit per address' },
      { text: 'Validating an address before you do any work for it', right: true },
      { text: 'A longer queue' },
    ],
    because:
      'An attacker can’t echo a token that you sent to a spoofed address. For a real client, validation costs one round trip.',
  },
  {
    needs: ['score-decay'],
    question: 'Scores decay very slowly in your network. Which peers get graylisted by mistake?',
    options: [
      { text: 'Honest peers with occasional errors', right: true },
      { text: 'Attackers that pause between bursts' },
      { text: 'None' },
    ],
    because: 'Slow decay catches on-off attackers, but it also lets accidental errors accumulate.',
  },
  {
    from: 3,
    question: 'Why does a peer validate a message before forwarding it, rather than after?',
    options: [
      { text: 'It’s faster' },
      { text: 'Otherwise every peer would forward copies of one bogus message', right: true },
      { text: 'The sender asked for it' },
    ],
    order: [0, 2, 1],
    because: 'Gossip amplifies traffic too. With 60 peers and a fanout of 3, one packet becomes 181.',
  },
  {
    from: 5,
    question: 'Ten thousand peers connect, each with its own key. How many operators are behind them?',
    options: [{ text: 'Ten thousand' }, { text: 'At least a hundred' }, { text: 'Possibly just one', right: true }],
    because:
      'Keys are free. Only costly resources limit an attacker, such as addresses in different subnets, proof of work, or stake.',
  },
]
