<!-- Derives a peer ID from a public key, using the first test key in RFC 8032. -->
<script setup lang="ts">
import { peerIdOfTestKey, testKey } from './peer-id.ts'

const short = (text: string): string => `${text.slice(0, 8)} … ${text.slice(-4)}`
const steps = [
  { what: 'public key', prefix: '', note: '32 bytes, Ed25519' },
  { what: 'with key type', prefix: '08011220', note: '36 bytes' },
  { what: 'as a multihash', prefix: '0024 08011220', note: '≤42 bytes: not hashed' },
]
</script>

<template>
  <svg
    class="figure"
    width="1168"
    height="520"
    viewBox="0 0 1168 520"
    role="img"
    :aria-label="`A public key is prefixed with its type, wrapped in a multihash, and encoded in base58: ${peerIdOfTestKey}. A longer key, such as an RSA key, is hashed with SHA-256 first, so its peer ID starts with Qm.`"
  >
    <g v-for="({ what, prefix, note }, row) of steps" :key="what" :transform="`translate(0 ${row * 104})`">
      <text class="what" x="0" y="43">{{ what }}</text>
      <rect class="box" x="230" y="2" width="600" height="66" rx="10" />
      <text class="mono-text" x="806" y="43" text-anchor="end">
        {{ prefix }} <tspan class="bold-text fill-good">{{ short(testKey) }}</tspan>
      </text>
      <text class="soft-text" x="860" y="43">{{ note }}</text>
      <path class="axis" d="M530 70v32m-8-10 8 10 8-10" />
    </g>
    <text class="what" x="0" y="358">peer ID (base58)</text>
    <rect class="id" x="230" y="314" width="860" height="66" rx="10" />
    <text class="mono-text on-id" x="254" y="358">{{ peerIdOfTestKey }}</text>
    <text class="what" x="0" y="470">a longer key</text>
    <text class="mono-text" x="254" y="470">Qm…</text>
    <text class="soft-text" x="330" y="470">RSA keys are SHA-256 hashed, giving a 46-character ID</text>
  </svg>
</template>

<style scoped>
.box {
  fill: var(--panel);
  stroke: var(--idle);
  stroke-width: 2;
}
.id {
  fill: var(--tone-good);
}
.figure .on-id {
  fill: var(--panel);
  font-weight: 700;
}
.figure .what {
  font-weight: 700;
}
</style>
