/** The terms that this deck introduces. */
import type { Term } from '../course-module.ts'

export const glossary: readonly Term[] = [
  {
    term: 'eclipse attack',
    meaning:
      'An attack in which one party captures all of a node’s connections and so controls its view of the network.',
  },
  {
    term: 'outbound connection',
    meaning:
      'A connection that a node opens by dialing an address that it chose. Other nodes open its inbound connections.',
  },
  {
    term: 'addrman',
    also: ['address manager', 'address table'],
    meaning:
      'Bitcoin’s address manager: the database of IP addresses from which a node selects its outbound peers. It persists across restarts.',
  },
  {
    term: 'new table',
    meaning:
      'The part of addrman that holds unverified addresses, which the node has learned from gossip but not yet connected to.',
  },
  {
    term: 'tried table',
    meaning: 'The part of addrman that holds addresses that the node has successfully connected to.',
  },
  {
    term: 'netgroup',
    also: ['address group'],
    meaning: 'A range of IP addresses that is treated as having one owner. For IPv4, Bitcoin uses the /16 prefix.',
  },
  {
    term: 'table poisoning',
    meaning:
      'Filling a node’s address table or routing table with dead or attacker-controlled entries in order to bias its peer selection.',
  },
  {
    term: 'threat model',
    meaning: 'An explicit statement of what an attacker is assumed to want, and what it can and can’t do.',
  },
  {
    term: 'Sybil attack',
    meaning:
      'An attack in which one party creates many identities to gain disproportionate influence in a system that treats each identity as independent.',
  },
  {
    term: 'subnet limit',
    meaning:
      'A cap on the number of table entries or connections from one IP subnet, which makes a Sybil attack more expensive.',
  },
  {
    term: 'confirmation',
    meaning:
      'The block that contains a transaction, or any block built on top of it. Each confirmation makes the transaction harder to reverse.',
  },
  {
    term: 'zero-confirmation',
    also: ['0-conf'],
    meaning:
      'Describes a transaction that has been broadcast but isn’t in a block yet, which makes it easy to double-spend.',
  },
  {
    term: 'selfish mining',
    meaning: 'Withholding newly mined blocks so that honest miners waste work on a branch that will be discarded.',
  },
  {
    term: 'test-before-evict',
    meaning:
      'The rule that a node dials an entry in its tried table before replacing it, and keeps the entry if it responds.',
  },
  {
    term: 'feeler connection',
    also: ['feeler'],
    meaning: 'A short-lived outbound connection that only tests whether an address is reachable.',
  },
  {
    term: 'anchor connection',
    also: ['anchor'],
    meaning:
      'An outbound connection whose peer a node saves to disk and redials first after a restart. Bitcoin Core saves its anchors only on a clean shutdown.',
  },
  {
    term: 'block-relay-only connection',
    meaning:
      'An outbound Bitcoin connection that carries blocks but no transactions or addresses, which makes it hard for an attacker to discover.',
  },
]
