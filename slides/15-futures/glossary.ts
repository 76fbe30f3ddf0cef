import type { Term } from '../course-module.ts'

/** The terms that this module introduces. */
export const glossary: readonly Term[] = [
  {
    term: 'censorship resistance',
    also: ['censorship'],
    meaning:
      'A network’s ability to keep serving its users when a powerful adversary tries to block content, exclude participants, or shut it down.',
  },
  {
    term: 'takedown',
    meaning:
      'An effort by courts, police, or companies to shut down a network or service, usually by targeting a central component.',
  },
  {
    term: 'scale-free network',
    also: ['hub'],
    meaning: 'A network whose node degrees follow a power law, so a few hubs have many links and most nodes have few.',
  },
  {
    term: 'botnet',
    meaning: 'A network of malware-infected computers that are controlled by an attacker.',
  },
  {
    term: 'domain generation algorithm',
    also: ['DGA'],
    meaning:
      'Code that derives a new list of domains every day, so that a botnet can find its controller even if some domains are blocked.',
  },
  {
    term: 'sinkhole',
    meaning:
      'A server that researchers or police run on one of a botnet’s domains to intercept and count the infected machines.',
  },
  {
    term: 'right to erasure',
    meaning:
      'A person’s right under the EU’s General Data Protection Regulation (GDPR) to have their personal data deleted.',
  },
  {
    term: 'DAO',
    meaning: 'A decentralized autonomous organization: a group whose rules and votes are enforced by smart contracts.',
  },
  {
    term: 'token-weighted voting',
    meaning: 'A governance scheme in which voting power is proportional to the number of tokens held.',
  },
  {
    term: 'post-quantum cryptography',
    also: ['PQC'],
    meaning:
      'Signature and key exchange algorithms that run on ordinary computers and resist all known quantum attacks.',
  },
  {
    term: 'quantum key distribution',
    also: ['QKD'],
    meaning:
      'A way to establish a shared key by sending single photons over a dedicated link. It detects eavesdropping but provides no authentication.',
  },
  {
    term: 'harvest now, decrypt later',
    meaning: 'Recording encrypted traffic today in order to decrypt it once a large quantum computer exists.',
  },
  {
    term: 'ML-DSA',
    meaning:
      'A lattice-based post-quantum signature scheme whose keys and signatures are much larger than those of ECDSA.',
  },
  {
    term: 'initial congestion window',
    meaning:
      'The amount of data that a TCP sender may transmit before its first acknowledgment, typically ten segments.',
  },
  {
    term: 'federation',
    meaning:
      'A network of independently operated servers that each have their own users and exchange messages with each other.',
  },
  {
    term: 'LoRa',
    also: ['LoRaWAN'],
    meaning:
      'A low-power radio technology that sends small messages over several kilometers. LoRaWAN is a network protocol built on it.',
  },
  {
    term: 'duty cycle',
    meaning: 'The fraction of the time that a radio transmits, which regulations often limit.',
  },
  {
    term: 'ALOHA',
    meaning:
      'A medium access protocol in which nodes transmit without listening first, so frames that overlap are lost.',
  },
]
