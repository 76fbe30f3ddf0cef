/**
 * The lines of a project's .npmrc that decide which tree npm installs. Never add a setting that protects the user, such
 * as `min-release-age`, `ignore-scripts`, a proxy, or a registry.
 */
export const treeSettings: readonly string[]

/**
 * Returns the environment for a nested npm. A parent npm exports its settings as variables, which outrank an .npmrc. We
 * remove {@link treeSettings}, its project directory, and `allow-scripts`, which npm rejects in the environment.
 */
export function npmEnvironment(): NodeJS.ProcessEnv
