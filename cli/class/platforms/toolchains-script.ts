import type { Manifest } from '../../grading/lab/manifest.ts'
import { mainFileOf } from '../../grading/languages/index.ts'
import { rustTarget } from '../../grading/languages/toolchains.ts'

/** Step counts depend on the compiler, so an autograder always installs the same versions. */
const versions = { rust: '1.96.0', go: '1.26.3' } as const

export const toolchainsFile = 'toolchains.sh'

/** Returns the script that gives an exported grader its own Rust and Go, in a directory next to the script. */
export function toolchainsScript(lab: Manifest): string {
  return `#!/bin/sh
# ${toolchainsFile} install <rust|go>...   Downloads the compilers and builds the SDKs, so that grading works offline.
# ${toolchainsFile} run <command>...       Runs a command with those compilers.
set -eu
peerlab=$(cd "$(dirname "$0")" && pwd)
dir=$peerlab/toolchains
export PATH="$dir/cargo/bin:$dir/go/bin:$PATH" PEERLAB_CACHE="$dir/sdk" RUSTUP_HOME="$dir/rustup" CARGO_HOME="$dir/cargo"
action=$1
shift
if [ "$action" = run ]; then exec "$@"; fi

require() {
  if command -v "$1" >/dev/null; then return; fi
  shift
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends "$@"
}

download() {
  require curl curl ca-certificates
  curl --fail --silent --show-error --location --proto =https --output "$dir/download" "$1"
}

mkdir -p "$dir"
for language; do
  if [ "$language" = rust ]; then
    main=${mainFileOf(lab, 'rust')}
    require cc gcc libc6-dev
    download https://sh.rustup.rs
    sh "$dir/download" -y --no-modify-path --profile minimal --default-toolchain ${versions.rust} --target ${rustTarget}
  else
    main=${mainFileOf(lab, 'go')}
    download "https://go.dev/dl/go${versions.go}.linux-$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/').tar.gz"
    tar -xzf "$dir/download" -C "$dir"
  fi
  rm "$dir/download"

  # Grading the starter builds the SDK, and fails the setup if the compiler doesn't work.
  mkdir -p "$dir/starter-$language"
  cp "$peerlab/sdk/starters/${lab.id}/$main" "$dir/starter-$language"
  node "$peerlab/cli/bin/peerlab.js" grade ${lab.id} \\
    --submission "$dir/starter-$language" --format csv >/dev/null
done
`
}
