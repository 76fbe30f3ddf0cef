/**
 * What demos import. Slidev's server bundles packages before it shows a slide; one that it finds with the first demo would
 * load the page again, in the middle of an export as well.
 */
export const demoDependencies = [
  '@noble/ciphers/chacha.js',
  '@noble/curves/ed25519.js',
  '@noble/curves/nist.js',
  '@noble/hashes/hmac.js',
  '@noble/hashes/sha2.js',
  '@noble/hashes/utils.js',
  '@noble/post-quantum/ml-dsa.js',
  '@noble/post-quantum/ml-kem.js',
  'cborg/length',
  'd3-geo',
  'fflate',
  'protons-runtime',
  'topojson-client',
  'vis-network/standalone',
]
