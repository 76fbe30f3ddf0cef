/** @deprecated Has no effect: the engine no longer looks for a SHA-256 implementation under this key of `globalThis`. */
export const nativeSha256: unique symbol = /* @__PURE__ */ Symbol.for('peerlab.sha256')
