import { findOutdatedPackages } from '../outdated-packages.js'
import type { Finding } from '../../shared/finding.ts'

const check = 'packages'
const fix = 'Run: npm ci'

/** Checks that the installed packages match package-lock.json, which a `git pull` may have changed. */
export function checkPackages(root: string): Finding {
  const outdated = findOutdatedPackages(root)
  if (outdated === undefined) return { check, message: 'The packages are not installed by npm.', fix }
  if (outdated.length === 0) return { check, message: 'The packages match package-lock.json.' }
  const { name, wanted = 'there', found = 'not installed' } = outdated[0]!
  const others = outdated.length === 1 ? '' : ` ${outdated.length - 1} more differ.`
  return { check, message: `The package ${name} is ${found}; it must be ${wanted}.${others}`, fix }
}
