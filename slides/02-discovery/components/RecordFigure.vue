<!-- An Ethereum Node Record (ENR), and a copy whose address no longer matches the signature. -->
<script setup lang="ts">
const fields = { seq: '1', ip: '127.0.0.1', udp: '30303', 'public key': '03ca634c…', signature: '7098ad86…' }
const copies = [
  { title: 'As the node signed it', fields, verdict: 'valid signature', fill: 'fill-good', stroke: 'way' },
  {
    title: 'After a peer changes the IP',
    fields: { ...fields, ip: '203.0.113.66' },
    verdict: 'invalid: discarded',
    fill: 'fill-bad',
    stroke: 'attack',
  },
]
</script>

<template>
  <svg
    class="figure"
    viewBox="0 0 1168 490"
    role="img"
    aria-label="A signed node record is valid. A copy with another IP address fails the signature check."
  >
    <g v-for="(copy, i) of copies" :key="i" :transform="`translate(${2 + 614 * i} 0)`">
      <text class="big-text" y="44">{{ copy.title }}</text>
      <rect :class="copy.stroke" y="64" width="550" height="330" rx="14" />
      <g v-for="(value, name, row) in copy.fields" :key="name" :transform="`translate(32 ${118 + 60 * row})`">
        <text class="soft-text">{{ name }}</text>
        <text class="mono-text" :class="name === 'ip' && ['big-text', copy.fill]" x="190">{{ value }}</text>
      </g>
      <text class="huge-text" :class="copy.fill" x="275" y="458" text-anchor="middle">{{ copy.verdict }}</text>
    </g>
  </svg>
</template>
