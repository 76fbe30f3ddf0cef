<!-- Offers the lab's live run, if it has one, and the next lab. -->
<script setup lang="ts">
import { liveCommand } from '../../../course/labs/live-command.ts'
import { isExtra } from '../../../course/labs/manifest.ts'
import { labs, type Lab } from '../../../ui/labs/code/labs.ts'
import LabIcon from '../../../ui/labs/LabIcon.vue'
import { splitTitle } from '../steps/steps.ts'
import { strings } from '../strings.ts'
import { syncStatus } from '../workspace/connect.ts'

const { lab } = defineProps<{ lab: Lab }>()

const next = labs.find((each) => each.id > lab.id && !isExtra(each))
const command = liveCommand(lab.id)
</script>

<template>
  <div v-if="command" class="live-run panel">
    <h3>{{ strings.results.live }}</h3>
    <p>
      {{ syncStatus(lab.id)?.kind === 'linked' ? strings.results.liveHere : strings.results.liveElsewhere(lab.id) }}
    </p>
    <code>{{ command }}</code>
  </div>
  <div class="next-steps panel">
    <template v-if="next">
      <div>
        <p class="soft">{{ `${strings.results.nextLab} · ${strings.list.minutes(next.minutes)}` }}</p>
        <h3>{{ splitTitle(next.title).name }}</h3>
        <p>{{ splitTitle(next.title).goal }}</p>
      </div>
      <a class="button" :class="{ 'is-main': !command }" :href="`#${next.id}`">
        <span>{{ strings.results.start(next.id) }}</span> <LabIcon name="next" />
      </a>
    </template>
    <template v-else>
      <h3>{{ strings.results.lastLab }}</h3>
      <a class="button is-main" href="#">{{ strings.back }}</a>
    </template>
  </div>
</template>

<style scoped>
.next-steps {
  display: flex;
  align-items: center;
  justify-content: space-between;
  padding: 14px 20px;
  gap: 12px;
}
.live-run {
  display: grid;
  padding: 14px 20px;
  margin-bottom: 8px;
  gap: 6px;
}
code {
  padding: 10px 12px;
  border-radius: 8px;
  background: var(--ink);
  color: var(--paper);
  font: 14px var(--font-mono);
  user-select: all;
}
p,
h3 {
  margin: 0;
}
h3 {
  font-size: 23px;
}
a {
  flex: none;
  padding: 11px 22px;
  font-size: 18px;
}
</style>
