/**
 * The packages that demos import, listed so that Slidev's dev server pre-bundles them. If the server only discovered a
 * package when the first demo loaded, it would reload the page, even in the middle of an export.
 */
export const demoDependencies = [
  '@exodus/bytes/encoding-browser.js',
  '@noble/ciphers/chacha.js',
  '@noble/curves/ed25519.js',
  '@noble/curves/nist.js',
  '@noble/curves/utils.js',
  '@noble/hashes/hmac.js',
  '@noble/hashes/sha2.js',
  '@noble/hashes/utils.js',
  '@noble/post-quantum/ml-dsa.js',
  '@noble/post-quantum/ml-kem.js',
  'cborg/length',
  'd3-geo',
  'd3-scale',
  'diff',
  'fflate',
  'protons-runtime',
  'topojson-client',
  'vis-network/standalone',
]
