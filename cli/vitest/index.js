/** `peerlab/vitest`, which a lab's test file imports. It's JavaScript because Node doesn't strip types in node_modules. */
if (import.meta.url.includes('/node_modules/')) await import('../bin/read-typescript.js')
const { loadBuiltEngine } = await import('../shared/engine-build.ts')
loadBuiltEngine()

export const { openLab } = await import('./lab.ts')
