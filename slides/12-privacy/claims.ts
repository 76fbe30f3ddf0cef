/** Common misconceptions about this module's topics, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'If you encrypt your messages, no one can tell who you talk to.',
    verdict: 'wrong',
    instead: 'Encryption only hides the content. Addresses, timing, and sizes are visible to everyone on the path.',
    sources: ['tor-guards'],
    slide: 'hook',
    says: 'Encryption hides the content',
    passage: 'It hides what a message says, but not who sent it',
  },
  {
    claim: 'Bitcoin uses Dandelion to hide the source of a transaction.',
    verdict: 'wrong',
    instead:
      'BIP 156 expired in 2020. Since version 31.0, Bitcoin Core can send its own transactions through Tor or I2P.',
    sources: ['bip-156', 'private-broadcast'],
    slide: 'bitcoin-over-tor',
    says: 'expired in 2020',
    passage: 'Bitcoin never adopted its Dandelion proposal',
  },
  {
    claim: 'A VPN makes you anonymous.',
    verdict: 'wrong',
    instead: 'It only moves the knowledge of which sites you visit from your ISP to the VPN’s operator.',
    sources: ['purevpn-2017'],
    slide: 'vpn',
    says: 'the VPN’s operator',
    passage: 'The VPN’s operator does',
  },
  {
    claim: 'The more often you change your path, the safer you are.',
    verdict: 'wrong',
    instead: 'Each new entry relay is another chance to pick a malicious one, so Tor keeps its entry guard for months.',
    sources: ['tor-guards'],
    slide: 'entry-rotation',
    says: 'Each new entry relay gives it another chance',
    passage: 'Rotating feels safer',
  },
]
