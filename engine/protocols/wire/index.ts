/** A libp2p connection above its encryption, byte for byte. */
export { Libp2pNode } from './node.ts'
/** The codecs of multistream-select, Yamux, and identify, and a recording of js-libp2p. */
export * as wire from './toolkit.ts'
