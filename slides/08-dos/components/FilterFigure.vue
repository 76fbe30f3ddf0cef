<!-- The checks that an inbound packet passes, ordered from cheapest to most expensive. The widths are illustrative. -->
<script setup lang="ts">
const filters = [
  { name: 'ingress', question: 'plausible source?', junk: 260 },
  { name: 'address', question: 'gets our reply?', junk: 170 },
  { name: 'rate limit', question: 'a token left?', junk: 100 },
  { name: 'format', question: 'well-formed?', junk: 40 },
  { name: 'signature', question: 'valid?', junk: 14 },
]
const step = 206
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="510"
    viewBox="0 0 1168 510"
    role="img"
    aria-label="Five checks on an inbound packet: ingress filtering, address validation, rate limit, format, and signature. Each check lets less traffic through and costs more than the previous one."
  >
    <g v-for="({ name, question, junk }, i) of filters" :key="name" :transform="`translate(${(i + 1) * step} 0)`">
      <rect class="fill-bad" :x="-step" :y="370 - junk" :width="step" :height="junk" />
      <rect class="fill-idle" x="-12" y="84" width="12" height="350" />
      <text class="big-text" x="-6" y="34" text-anchor="middle">{{ name }}</text>
      <text x="-6" y="66" text-anchor="middle">{{ question }}</text>
    </g>
    <path class="fill-good" d="M0 376H1140v-8l28 28-28 28v-8H0z" />
    <text class="inverse-text" x="14" y="248">attack traffic</text>
    <text class="inverse-text" x="14" y="404">honest traffic</text>
    <path class="axis" d="M200 464H1030l-12-8m12 8l-12 8" />
    <text x="200" y="498">cheap to drop here</text>
    <text x="1030" y="498" text-anchor="end">expensive to drop here</text>
  </svg>
</template>
