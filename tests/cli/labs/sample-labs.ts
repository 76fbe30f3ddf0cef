/** Small labs for the snapshots, which would otherwise change with every edit to the course's text. */
import { beforeEach } from 'vitest'
import { blobId } from '../../../cli/grading/lab/starter.ts'
import { writeFiles } from '../support/class.ts'
import { beginWithLabs, workspace } from '../support/workspace.ts'

export const pingStarter = `export class Ping {
  onMessage(from, message) {
    const reply = { type: 'pong' }
    this.host.send(0, reply)
  }

  onTimer() {}
}
`

const pingTasks = `# Tasks and hints

## \`reply\`: answer
Nobody answers a \`ping\`. **Reply with a \`pong\`.**
### Checked
Every ping gets 1 pong.
### Hint
Who sent the ping?
### Hint
Look at \`from\`.
### Answer
Send it back.
\`\`\`ts end="Ping"
#reply(peer) {}
\`\`\`

## \`retry\`: retry
Packets get lost. **Send the ping again**, as [the rules](#timeouts) say.
### Checked
A retry follows within 500 ms.
### Answer
Reply from the timer.
\`\`\`ts body="onTimer"
this.#reply(this.peer)
\`\`\`

## \`backoff\`: back off
**Double the delay** after each retry.
`

const pingReadme = `# ping
## Why
<!-- role: motivation -->
A ping measures the round-trip time.
## Timeouts
A ping times out after 400 ms.
## Afterward
<!-- role: results -->
Try a slower network.
`

const task = (id, title, points, tier = 'core', opens = ['onMessage']) => ({ id, title, points, tier, opens })

function labFiles(id, manifest, starter = 'export class Node {}\n') {
  const files = { files: [`${id}.ts`], starter: { [`${id}.ts`]: blobId(starter) } }
  return {
    [`labs/${id}/manifest.json`]: JSON.stringify({ id, scenario: 'hello', exports: ['Node'], ...files, ...manifest }),
    [`labs/${id}/${id}.ts`]: starter,
    [`labs/${id}/README.md`]: `# ${id}\n`,
    [`labs/${id}/contract/index.ts`]: '',
  }
}

/** Starts each test with a lab that has a solution, and two optional labs, of which one is graded. */
export function beginWithSampleLabs(): void {
  beginWithLabs()
  const tasks = [
    task('reply', 'Reply to a ping', 20),
    task('retry', 'Retry a lost ping', 50, 'core', ['onTimer']),
    task('backoff', 'Back off', 30, 'stretch', ['onTimer']),
  ]
  const relay = { title: 'Relay: forward a ping', minutes: 45, graded: true, optional: true }
  beforeEach(() =>
    writeFiles(workspace, {
      ...labFiles('ping', { title: 'Ping: measure a link', minutes: 30, graded: true, tasks }, pingStarter),
      'labs/ping/README.md': pingReadme,
      'labs/ping/tasks.md': pingTasks,
      'solutions/ping/ping.ts': 'export class Ping {\n  // solved\n}\n',
      ...labFiles('relay', { ...relay, tasks: [task('forward', 'Forward a ping', 40)] }),
      ...labFiles('trace', {
        title: 'Trace: list the hops',
        minutes: 10,
        optional: true,
        tasks: [task('hops', 'List the hops', 0)],
      }),
    }),
  )
}
