/** The names that earlier manuals gave to modules, with their IDs. Names that are part of a title need no entry. */
export const formerModuleNames: { readonly [name: string]: string } = {
  Architectures: '01-centralized-vs-decentralized',
  Multiaddrs: '06-libp2p',
  BitTorrent: '10-swarms',
  'Production outages': '16-production',
}

/** Numbers that used to select a lab because they're part of its own, and that no other lab has. */
export const formerLabNumbers: { readonly [lab: string]: string } = {
  '16d-slow-confirmations': '6d',
  '16e-finality-lag': '6e',
  '16f-slow-lookups': '6f',
  '16g-on-call': '6g',
}
