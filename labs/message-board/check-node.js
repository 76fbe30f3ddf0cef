// On an older Node, libp2p and Vitest can fail with errors that don't mention the version.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`The message board needs Node 26 or newer, but this is Node ${process.versions.node}.`)
  console.error('Install the latest Node from https://nodejs.org, and run this command again.')
  process.exit(1)
}
