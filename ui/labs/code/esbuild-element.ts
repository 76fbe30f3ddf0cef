/** The element of the practice page that holds esbuild. */
export const esbuildElementId = 'peerlab-esbuild'
