/** Stops the process if its Node is too old. Import this first, and load TypeScript only with `import()` after it. */
const minimumVersion = 26
const couldNotRun = 3

if (Number.parseInt(process.version.slice(1), 10) < minimumVersion) {
  console.error(
    `Error: Peerlab requires Node ${minimumVersion} or newer, but ${process.execPath} is ${process.version}.\n` +
      'Install the latest Node from https://nodejs.org. If that path is in node_modules, also delete node_modules.',
  )
  process.exit(couldNotRun)
}
