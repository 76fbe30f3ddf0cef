<!-- The two ways into a shared lab. The browser comes first, because it needs no installation. -->
<script setup lang="ts">
import { computed } from 'vue'
import { installPath, packageEntry } from '../../../stage/protocol/messages.ts'
import { useLabLink } from '../../../ui/labs/use-lab-link.ts'
import { room } from '../../../ui/room/room-state.ts'
import { strings } from '../strings.ts'

const { lab } = defineProps<{ lab: string }>()

const text = strings.join
const link = useLabLink(lab)
const steps = computed(() => [
  room.get(packageEntry)
    ? { line: link.value.host + installPath, effect: text.installPage }
    : { line: 'npm install <package file>', effect: text.installFile },
  { line: 'npx peerlab init', effect: text.init },
  ...link.value.commands.map((line) => ({ line, effect: '' })),
])
</script>

<template>
  <section class="in-browser panel-box">
    <div>
      <h2>{{ text.inBrowser }}</h2>
      <a :href="link.url" target="_blank"><b>{{ link.host }}</b><span>/{{ link.path }}</span></a>
    </div>
    <img v-if="link.qrCode" :src="link.qrCode" :alt="strings.lab.qrCode" />
  </section>
  <section class="in-terminal">
    <h2>{{ text.inTerminal }}</h2>
    <ol>
      <li v-for="{ line, effect } of steps" :key="line">
        <code class="command-line">{{ line }}</code> <span>{{ effect }}</span>
      </li>
    </ol>
  </section>
</template>

<style scoped>
.in-browser {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 32px;
  margin-top: 20px;
  padding: 20px 20px 20px 36px;
}

.slidev-layout .in-browser h2 {
  margin-top: 0;
}

.slidev-layout .in-browser a {
  display: block;
  border: 0;
  color: var(--tone-good);
  font: 46px/1.2 var(--font-mono);
  overflow-wrap: anywhere;
}

.in-browser b {
  display: block;
  font-size: 58px;
}

img {
  width: 230px;
  flex: none;
  border-radius: 8px;
}

.in-terminal {
  padding-left: 36px;
}

.slidev-layout .in-terminal li {
  margin-block: 4px;
  font-size: 24px;
  line-height: 1.4;
}

.in-terminal .command-line {
  margin-right: 12px;
  font-size: 26px;
  font-weight: 600;
}

.in-terminal span {
  color: var(--soft);
}
</style>
