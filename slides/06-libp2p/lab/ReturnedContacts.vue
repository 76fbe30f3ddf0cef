<!-- The ID tree, with the path to a key and the contacts that the student's code returned for it. -->
<script setup lang="ts">
import { ViewArea } from '@peerlab/ui/components'
import type { PictureRun } from '@peerlab/ui/pictures'
import { computed } from 'vue'
import IdTree from '../components/IdTree.vue'
import { leadingBits } from '../views/lookup-hops.ts'
import { contacts, queriesOf } from './small-network.ts'

const { run, index } = defineProps<{ run: PictureRun; index: number }>()

const ids = contacts.map(({ id }) => leadingBits(id))
const marks = computed(() => {
  const { key = 0, returned = [] } = queriesOf(run)[index] ?? {}
  return {
    paths: [{ id: ids[key] ?? '', tone: 'good' as const }],
    tones: Object.fromEntries(ids.filter((_, node) => returned.includes(node)).map((id) => [id, 'second' as const])),
  }
})
</script>

<template>
  <ViewArea
    v-slot="{ width, height }"
    style="--short-height: 190px"
    label="The ID tree, with the contacts that your code returned."
  >
    <IdTree
      v-slot="{ x }"
      v-bind="marks"
      :ids
      :width="width - 16"
      :height="height - 76"
      :node-radius="10"
      transform="translate(8 4)"
    >
      <text v-for="(id, node) of ids" :key="id" :x="x(id)" :y="height - 44">{{ node }}</text>
    </IdTree>
    <text :y="height - 10"
      ><tspan class="of-good">path to the key</tspan
      ><tspan class="of-second" dx="1.5em">■ returned by your code</tspan></text
    >
  </ViewArea>
</template>
