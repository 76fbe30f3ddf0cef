/** Documented in npm-environment.d.ts. This is plain JavaScript because install.js runs on the system's Node. */
export function npmEnvironment() {
  const inherited = /^npm_config_(?:local[-_]prefix|allow[-_]scripts)$/i
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !inherited.test(name)))
}
