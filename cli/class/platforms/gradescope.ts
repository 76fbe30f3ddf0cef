import { graderFiles, textFile, type GraderLab, type PackageFiles } from './package-files.ts'
import { toolchainsFile } from './toolchains-script.ts'

/**
 * Builds the Gradescope autograder, a ZIP file that Gradescope extracts to /autograder/source. It runs `setup.sh` once
 * to build the image, and `run_autograder` for each submission.
 */
export function gradescopeFiles(lab: GraderLab, key: Uint8Array | undefined): PackageFiles {
  const files = graderFiles(lab, 'peerlab')
  files.set('setup.sh', textFile(setup(lab), true))
  files.set('run_autograder', textFile(runAutograder(lab, key !== undefined), true))
  if (key !== undefined) files.set('key', { data: key, isExecutable: false, isPrivate: true })
  return files
}

function setup({ compilers }: GraderLab): string {
  const install = compilers === undefined ? '' : `\nsh ${toolchainsFile} install ${compilers.join(' ')}\n`
  return `#!/usr/bin/env bash
# Runs once, as root, when Gradescope builds the image. Set AUTOGRADER_ROOT to test this script locally.
set -euo pipefail
cd "\${AUTOGRADER_ROOT:-/autograder}/source/peerlab"

if ! command -v npm >/dev/null; then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends ca-certificates nodejs npm
fi

# This also installs Peerlab's own Node. We skip install scripts: none are needed, and the system's Node may be too old.
npm ci --ignore-scripts --no-audit --no-fund
# npm 10 and older don't link that Node, because the packages for other platforms declare a binary with the same name.
if [ ! -e node_modules/.bin/node ]; then
  mkdir -p node_modules/.bin
  (cd node_modules/.bin && ln -sf ../node-*/bin/node node)
fi
if ! node_modules/.bin/node --version; then
  # Node's Linux builds need this library, which minimal images omit.
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends libatomic1
  node_modules/.bin/node --version
fi
${install}
# Prevent other users from reading the grader and its key.
chmod -R go-rwx "\${AUTOGRADER_ROOT:-/autograder}/source"
`
}

function runAutograder({ id, compilers }: GraderLab, hasKey: boolean): string {
  const wrapper = compilers === undefined ? '' : `sh "$peerlab/${toolchainsFile}" run `
  const key = hasKey ? ' \\\n  --key "$AUTOGRADER_ROOT/source/key"' : ''
  return `#!/usr/bin/env bash
# Runs for each submission. Set AUTOGRADER_ROOT to test this script locally.
set -euo pipefail
export AUTOGRADER_ROOT="\${AUTOGRADER_ROOT:-/autograder}"
peerlab="$AUTOGRADER_ROOT/source/peerlab"
exec ${wrapper}"$peerlab/node_modules/.bin/node" "$peerlab/cli/bin/peerlab.js" grade ${id} \\
  --submission "$AUTOGRADER_ROOT/submission" --format gradescope${key}
`
}
