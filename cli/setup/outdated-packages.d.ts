export interface OutdatedPackage {
  readonly name: string
  /** The version in package-lock.json, or undefined for a linked directory. */
  readonly wanted: string | undefined
  /** The installed version, or undefined if the package is missing. */
  readonly found: string | undefined
}

/** Compares `node_modules` with package-lock.json. Returns undefined if npm has never finished an install there. */
export function findOutdatedPackages(root: string): readonly OutdatedPackage[] | undefined
