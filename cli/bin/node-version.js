/**
 * Which versions of Node can run Peerlab. Like the launcher, this has to be JavaScript that Node 14.18 can parse.
 * Each function takes a version such as "22.13.1", which defaults to the running one.
 */

/** The lab sandbox needs Node's permission model. */
export const minimumVersion = '22.13'

/** Whether this Node can run the CLI, with tsx if necessary. */
export function isSupported(version = process.versions.node) {
  return isAtLeast(version, minimumVersion)
}

/** Whether a clone can do without its bundled Node: this one runs TypeScript natively, and the deck tools support it. */
export function canRunClone(version = process.versions.node) {
  return isAtLeast(version, '22.22') && !version.startsWith('23.')
}

function isAtLeast(version, wanted) {
  const [major, minor] = version.split('.').map(Number)
  const [wantedMajor, wantedMinor] = wanted.split('.').map(Number)
  return major > wantedMajor || (major === wantedMajor && minor >= wantedMinor)
}
