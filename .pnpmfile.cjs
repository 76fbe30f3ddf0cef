// pnpm ignores npm's workspaces, so it would ask the registry for @peerlab/engine. Only pnpm reads this file, whereas
// a "packageManager" field would also make Corepack replace the user's npm.
exports.hooks = {
  readPackage() {
    Error.stackTraceLimit = 0
    throw new Error("pnpm can't install this repository.\nUse npm instead: npm ci")
  },
}
