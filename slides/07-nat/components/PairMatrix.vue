<!-- Shows which NAT pairs can connect directly. Each cell is the result of a simulation. -->
<script setup lang="ts">
import { useFigureWidth } from '@peerlab/ui/figures'
import { computed, ref } from 'vue'
import { isDirect, natKinds } from './pairs.ts'

const svg = ref<SVGSVGElement>()
const figureWidth = useFigureWidth(svg, 630, 380)
const left = 170
const height = 80
const width = computed(() => (figureWidth.value - left) / natKinds.length)
const failing = natKinds.flatMap(({ name }, row) =>
  natKinds.slice(row).flatMap((other, i) => (isDirect[row]![row + i] ? [] : [`${name} and ${other.name}`])),
)
</script>

<template>
  <svg
    ref="svg"
    class="figure"
    width="630"
    height="380"
    :viewBox="`0 0 ${figureWidth} 380`"
    role="img"
    text-anchor="middle"
    :aria-label="`All pairings of four NAT types. Every pair connects directly, except ${failing.join(', and ')}.`"
  >
    <g v-for="({ name }, i) of natKinds" :key="name">
      <text
        v-for="(word, line) of name.replace('-', '- ').split(' ')"
        :key="word"
        :x="left + (i + 0.5) * width"
        :y="4 * height + 26 * (line + 1)"
      >
        {{ word }}
      </text>
      <text :x="left - 8" :y="(i + 0.5) * height + 8" text-anchor="end">{{ name }}</text>
      <g
        v-for="(isOpen, column) of isDirect[i]!.slice(0, i + 1)"
        :key="column"
        :transform="`translate(${left + column * width} ${i * height})`"
      >
        <rect :class="isOpen ? 'area' : 'fill-bad'" x="3" y="3" :width="width - 6" :height="height - 6" rx="14" />
        <text :class="isOpen ? 'fill-good' : 'big-text inverse-text'" :x="width / 2" :y="height / 2 + 9">
          {{ isOpen ? 'direct' : 'fails' }}
        </text>
      </g>
    </g>
  </svg>
</template>
