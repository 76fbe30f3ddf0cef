<!--
  An interactive ledger in which the audience can enter a transaction, mine its block, or edit an old one. The hashes
  are real, and this window tries a few thousand nonces per animation frame. The blocks are synced across all of the
  presenter's windows.
-->
<script setup lang="ts">
import { searchNonce } from '@peerlab/engine/protocols'
import { useSlide } from '@peerlab/ui/figures'
import { computed, onBeforeUnmount, ref, shallowRef, watch } from 'vue'
import { idInRound } from '../../../course/decks/workshops.ts'
import { room } from '../../../ui/room/room-state.ts'
import { blocksOf, firstLines, maxLineLength, withLine, zeros, type LedgerLine } from './ledger.ts'

interface Ledger {
  readonly lines: readonly LedgerLine[]
  /** The total number of nonces tried since the last reset. */
  readonly tries: number
}

const { isRevealed = false } = defineProps<{
  /** True once the slide shows its finding. An untouched ledger then shows an edit, so a clicker is enough. */
  isRevealed?: boolean
}>()

const { isActive, frontmatter } = useSlide()
const stateKey = idInRound('ledger', frontmatter)
/**
 * The time spent searching for a nonce per animation frame. It keeps the counter moving while letting a slow laptop
 * spend most of its time hashing.
 */
const searchMsPerFrame = 30
/** How often the search's progress is shown and synced to other windows. */
const framesPerUpdate = 3

const initialLedger: Ledger = { lines: firstLines, tries: 0 }
const tampered: Ledger = { lines: withLine(firstLines, 1, { text: 'Bob pays Carol 500' }), tries: 0 }

/** A viewer's local edits, which last until the presenter changes the ledger. */
const localLedger = shallowRef<Ledger>()
const sharedLedger = computed(() => room.get(stateKey) as Ledger | undefined)
watch(sharedLedger, () => (localLedger.value = undefined))

const editedLedger = computed(() => localLedger.value ?? sharedLedger.value)
const showsExample = computed(() => isRevealed && editedLedger.value === undefined)
const ledger = computed(() => (showsExample.value ? tampered : (editedLedger.value ?? initialLedger)))
const blocks = computed(() => blocksOf(ledger.value.lines))
const open = computed(() => blocks.value.findIndex(({ isValid }) => !isValid))
const isMining = ref(false)
let frame = 0

function change(next: Ledger): void {
  if (room.leads.value) room.say(stateKey, next)
  else localLedger.value = next
}

function write(index: number, event: Event): void {
  const { lines, tries } = ledger.value
  change({ lines: withLine(lines, index, { text: (event.target as HTMLTextAreaElement).value }), tries })
}

function stop(): void {
  cancelAnimationFrame(frame)
  isMining.value = false
}

/** Mines the first invalid block, since fixing it would invalidate any work already done on later blocks. */
function mine(): void {
  if (isMining.value || open.value === -1) return
  isMining.value = true
  const index = open.value
  let { tries } = ledger.value
  let nonce = 0
  let frames = 0
  const search = (): void => {
    const block = blocks.value[index]!
    const end = performance.now() + searchMsPerFrame
    const chunk = 200
    let found: number | undefined
    while (found === undefined && performance.now() < end) {
      found = searchNonce({ ...block, nonce }, zeros, chunk)
      tries += found === undefined ? chunk : found - nonce + 1
      nonce = found ?? nonce + chunk
    }
    if (found !== undefined || frames++ % framesPerUpdate === 0)
      change({ lines: withLine(ledger.value.lines, index, { nonce }), tries })
    if (found === undefined) frame = requestAnimationFrame(search)
    else stop()
  }
  frame = requestAnimationFrame(search)
}

watch(isActive, (active) => active || stop())
onBeforeUnmount(stop)

/** Shows only the start of a hash, because that's where the proof of work is visible. */
const short = (hash: string): string => `${hash.slice(0, 8)}…`
</script>

<template>
  <div class="ledger" :class="{ 'shows-example': showsExample }">
    <ol>
      <li v-for="(block, i) of blocks" :key="i" :class="{ broken: !block.isValid, edited: showsExample && i === open }">
        <b>
          <svg viewBox="-14 -14 28 28" aria-hidden="true">
            <circle v-if="block.isValid" r="11" />
            <path v-else d="M0 -13L13 0L0 13L-13 0Z" />
          </svg>
          <span>{{ `Block ${i + 1}` }}</span>
        </b>
        <textarea
          rows="2"
          :value="block.text"
          :maxlength="maxLineLength"
          :aria-label="`Transaction in block ${i + 1}`"
          :placeholder="showsExample ? '(empty)' : 'Your transaction'"
          spellcheck="false"
          @input="write(i, $event)"
          @keydown.enter.prevent="(mine(), ($event.target as HTMLElement).blur())"
        />
        <dl>
          <dt>previous</dt>
          <dd>{{ short(block.previous) }}</dd>
          <dt>nonce</dt>
          <dd>{{ block.nonce.toLocaleString('en') }}</dd>
          <dt>hash</dt>
          <dd class="hash">{{ short(block.hash) }}</dd>
        </dl>
        <svg v-if="i < blocks.length - 1" class="hash-link" viewBox="0 0 60 172" aria-hidden="true">
          <path d="M0 161H28V10H56m-9 -8l9 8l-9 8" />
        </svg>
        <button
          v-if="i === open && !showsExample"
          class="theme-button"
          type="button"
          :disabled="isMining"
          @click="mine"
        >
          {{ isMining ? 'Mining…' : 'Mine' }}
        </button>
        <span v-else class="verdict">{{ block.isValid ? 'valid' : 'invalid' }}</span>
      </li>
    </ol>
    <p v-if="showsExample" class="ledger-foot">
      Changing 5 to 500 in block 2 changed its hash, and so every hash after it.
    </p>
    <p v-else class="ledger-foot">
      <span><b>{{ ledger.tries.toLocaleString('en') }}</b> nonces tried</span>
      <button class="theme-button" type="button" @click="(stop(), change(initialLedger))">Reset</button>
    </p>
  </div>
</template>

<style scoped>
.ledger {
  display: flex;
  flex-direction: column;
  justify-content: space-between;
}

.ledger ol {
  display: grid;
  /* Fits five blocks per row on a slide and fewer on a phone. */
  grid-template-columns: repeat(auto-fit, minmax(min(200px, 100%), 1fr));
  gap: 16px 36px;
  margin: 0;
  padding: 0;
  list-style: none;
}

.ledger li {
  --tone: var(--tone-good);
  position: relative;
  display: flex;
  flex-direction: column;
  align-items: stretch;
  margin: 0;
  padding: 14px 12px 18px;
  border: 3px solid var(--tone);
  border-radius: var(--radius);
  background: var(--panel);
}

.ledger .broken {
  --tone: var(--tone-bad);
  background: color-mix(in srgb, var(--tone-bad) 14%, var(--panel));
}

.ledger li > b {
  display: flex;
  gap: 10px;
  align-items: center;
  font-size: 24px;
}

.ledger svg {
  width: 24px;
  fill: var(--tone);
}

.ledger textarea {
  width: 100%;
  margin: 10px 0 12px;
  padding: 8px 6px;
  border: 2px solid var(--idle);
  border-radius: 8px;
  background: var(--paper);
  color: var(--ink);
  font: 600 24px/1.3 var(--font-text);
  resize: none;
}

.shows-example textarea:not(:hover, :focus) {
  border-color: transparent;
  background: none;
}

.shows-example .edited textarea:not(:focus) {
  background: var(--tone-bad);
  color: var(--panel);
}

/* Leads from a block's hash to the next block's copy of it. */
.ledger .hash-link {
  position: absolute;
  right: -49px;
  bottom: 85px;
  z-index: 1;
  width: 60px;
  fill: none;
  stroke: var(--tone);
  stroke-width: 4;
}

.ledger dl {
  margin: 0;
}

.ledger dt {
  color: var(--soft);
  font-size: 24px;
  line-height: 1.3;
}

.broken dt {
  color: var(--ink);
}

.ledger dd {
  margin: 0 0 8px;
  font-family: var(--font-mono);
  font-size: 28px;
  line-height: 1.3;
}

.ledger .hash {
  color: var(--tone);
  font-weight: 700;
}

.ledger li > :is(button, .verdict) {
  min-height: 46px;
  margin-top: 6px;
}

.ledger button {
  font-size: 24px;
}

.verdict {
  color: var(--tone);
  font: 700 38px/46px var(--font-heading);
}

.ledger-foot {
  display: flex;
  justify-content: space-between;
  align-items: center;
  margin: 0;
}

.ledger-foot b {
  font-family: var(--font-heading);
  font-size: 44px;
}
</style>
