/**
 * Returns the environment for a nested npm. A parent npm exports its settings as variables, and we remove two of them:
 * its project directory, and `allow-scripts`, which npm 11 accepts in an .npmrc but rejects in the environment.
 */
export function npmEnvironment(): NodeJS.ProcessEnv
