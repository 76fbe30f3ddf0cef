/** Names by which a stored class file or workshop plan may refer to a module or a lab. */

/** The modules' IDs by name. Names that are part of a title need no entry. */
export const formerModuleNames: { readonly [name: string]: string } = {
  Architectures: '01-centralized-vs-decentralized',
  Multiaddrs: '06-libp2p',
  BitTorrent: '10-swarms',
  'Production outages': '16-production',
}

/** The ends of labs' numbers, such as `6d` for `16d`, that no other lab has. */
export const formerLabNumbers: { readonly [lab: string]: string } = {
  '16d-slow-confirmations': '6d',
  '16e-finality-lag': '6e',
  '16f-slow-lookups': '6f',
  '16g-on-call': '6g',
}
