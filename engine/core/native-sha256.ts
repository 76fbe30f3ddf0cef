/** Under this key of `globalThis` the grader's sandbox offers Node's SHA-256, before it loads a lab. */
export const nativeSha256: unique symbol = /* @__PURE__ */ Symbol.for('peerlab.sha256')
