<!-- The commands that get the audience into its first lab. -->
<script setup lang="ts">
import { computed } from 'vue'
import { addressEntry, installPath, packageEntry } from '../../../stage/protocol/messages.ts'
import { room } from '../../../ui/room/room-state.ts'
import { shortAddress } from '../../../ui/room/short-address.ts'
import { warmUpLab } from '../../modules.ts'
import { fileOf } from '../../../ui/labs/labs.ts'
import { useLabLink } from '../../../ui/labs/use-lab-link.ts'
import { workshop } from '../../../ui/room/workshop.ts'
import TerminalCommand from './TerminalCommand.vue'

const firstLab = workshop?.agenda.find((step) => 'lab' in step)?.lab
/** `lab next` and a bare `lab watch` follow the course's order, so a plan that starts elsewhere has to name its lab. */
const namedLab = firstLab === warmUpLab ? undefined : firstLab
const link = useLabLink(firstLab ?? warmUpLab)
/** Set if the audience follows the presenter's server, and so may not have Peerlab yet. */
const host = computed(() => {
  const address = room.get(addressEntry)
  return address && shortAddress(address)
})
</script>

<template>
  <p v-if="host">Or install nothing, and use your browser: <b>{{ host }}/practice</b></p>
  <p v-else>Open a new terminal in your Peerlab directory.</p>
  <div v-if="host" class="named-lab with-install">
    <TerminalCommand v-if="room.get(packageEntry)" :step="1" :line="host + installPath">
      <p>Open this page, and run its install command in an empty directory.</p>
    </TerminalCommand>
    <TerminalCommand v-else :step="1" line="npm install <package file>">
      <p>Get the .tgz file from the presenter. Use an empty directory and Node 22.13 or newer.</p>
    </TerminalCommand>
    <TerminalCommand :step="2" line="npx peerlab init"><p>Copies the labs into that directory.</p></TerminalCommand>
    <TerminalCommand :step="3" class="with-session" :line="link.command">
      <p>Checks your code every time you save. Press Ctrl+C to stop.</p>
    </TerminalCommand>
  </div>
  <div v-else-if="namedLab" class="named-lab">
    <TerminalCommand :step="1" line="npx peerlab lab list">
      <p>Lists the labs, which confirms that you’re in the right directory.</p>
    </TerminalCommand>
    <TerminalCommand :step="2" :line="`npx peerlab lab watch ${namedLab}`">
      <p>Checks <code>{{ fileOf(namedLab) }}</code> every time you save. Press Ctrl+C to stop.</p>
    </TerminalCommand>
  </div>
  <template v-else>
    <TerminalCommand :step="1" line="npx peerlab lab next">
      <p>Shows your next lab and the file to open in your editor.</p>
    </TerminalCommand>
    <TerminalCommand :step="2" line="npx peerlab lab watch">
      <p>Checks your code every time you save. Press Ctrl+C to stop.</p>
    </TerminalCommand>
  </template>
</template>

<style scoped>
/* At full size, a long command would wrap inside the lab's ID. */
.named-lab {
  --command-size: 34px;
}

.with-session {
  --command-size: 24px;
}

.with-install .terminal-command {
  margin-top: 14px;
  padding-block: 14px;
}
</style>
