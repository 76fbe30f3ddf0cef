<!-- The IDs of one call as rows of bits, with their common prefix shaded and the result below them. -->
<script setup lang="ts">
import { show } from '@peerlab/engine/judging'
import { ViewArea } from '@peerlab/ui/components'
import { resultOf, type PictureRun } from '@peerlab/ui/pictures'
import { computed } from 'vue'
import { bitsOf, sharedPrefix } from '../components/id-tree.ts'

const { run, index } = defineProps<{ run: PictureRun; index: number }>()

const left = 58
const rowHeight = 36
const bitCount = 16
const bitsIn = (id: Uint8Array): string => Array.from(id.subarray(0, 2), (byte) => bitsOf(byte, 8)).join('')

const call = computed(() => run.scene.calls![index]!)
const result = computed(() => resultOf(run.replies[index]))
const rows = computed(() => {
  const ids = call.value.filter((each) => each instanceof Uint8Array)
  const names = ['target', 'a', 'b'].slice(-ids.length)
  const all = result.value instanceof Uint8Array ? [...ids, result.value] : ids
  return all.map((id, i) => ({ name: names[i] ?? 'yours', bits: bitsIn(id) }))
})
const shared = computed(() =>
  call.value[0] === 'commonPrefixLength' ? sharedPrefix(rows.value[0]!.bits, rows.value[1]!.bits).length : undefined,
)
const xorAt = (bit: number): string => (rows.value[0]!.bits[bit] === rows.value[1]!.bits[bit] ? '0' : '1')
const layout =
  (width: number) =>
  (bit: number): number =>
    left + (bit * (width - left - 4)) / bitCount
</script>

<template>
  <ViewArea
    v-slot="{ height, plan: x }"
    style="--short-height: 190px"
    :label="rows.map(({ name, bits }) => `${name}: ${bits}`).join(', ')"
    :layout
  >
    <g :transform="`translate(0 ${height / 2 - 66})`">
      <text v-for="byte of [0, 1]" :key="byte" class="soft-text" :x="x(8 * byte + 4)" y="-12" text-anchor="middle"
        >byte {{ byte }}</text
      >
      <path class="link" :d="`M${x(8)} -26V${rows.length * rowHeight}`" />
      <template v-if="shared !== undefined">
        <rect class="fill-good" :x="left" :width="x(shared) - left" :height="2 * rowHeight" rx="8" opacity="0.15" />
        <rect
          v-if="shared < bitCount"
          :x="x(shared)"
          :width="x(1) - left"
          :height="2 * rowHeight"
          rx="8"
          fill="none"
          stroke="var(--ink)"
        />
        <text class="big-text of-good" :x="left" :y="3 * rowHeight">shared bits: {{ shared }}</text>
      </template>
      <g v-for="({ name, bits }, row) of rows" :key="name" :transform="`translate(0 ${row * rowHeight + 25})`">
        <text class="bold-text">{{ name }}</text>
        <text
          v-for="(bit, i) of [...bits]"
          :key="i"
          class="mono-text bit"
          :class="{
            'bold-text of-good': name === 'yours' || i < (shared ?? 0),
            'of-bad': name === 'yours' && bit !== xorAt(i),
          }"
          :x="x(i + 0.5)"
          >{{ bit }}</text
        >
      </g>
      <text
        v-if="rows.at(-1)!.name !== 'yours'"
        :class="{ 'of-bad': shared !== undefined && result !== shared }"
        class="bold-text"
        :x="left"
        :y="4 * rowHeight"
        >you returned {{ show(result) }}</text
      >
    </g>
  </ViewArea>
</template>

<style scoped>
.view-figure .bit {
  font-size: 20px;
  text-anchor: middle;
}
</style>
