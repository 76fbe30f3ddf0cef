/** Documented in npm-environment.d.ts. This is JavaScript because install.js imports it. */
export const treeSettings = [
  'include[]=dev',
  'include[]=optional',
  'include[]=peer',
  'legacy-peer-deps=false',
  'strict-peer-deps=false',
  'engine-strict=false',
  'install-strategy=hoisted',
  'install-links=false',
  'prefer-dedupe=false',
  'bin-links=true',
  'package-lock=true',
  'package-lock-only=false',
  'os=null',
  'cpu=null',
  'libc=null',
  'workspaces=null',
  'global=false',
  'location=user',
]

/** These are deprecated, so an .npmrc can't list them without a warning. */
const aliases = ['legacy-bundling', 'global-style', 'shrinkwrap']

export function npmEnvironment() {
  const removed = ['local-prefix', 'allow-scripts', ...aliases, ...treeSettings.map((line) => line.split(/[[=]/)[0])]
  const inherited = new RegExp(`^npm_config_(?:${removed.join('|').replaceAll('-', '[-_]')})$`, 'i')
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !inherited.test(name)))
}
