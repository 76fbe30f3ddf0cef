<!-- During a session, submits the lab to the presenter, and shows the receipt and the score. -->
<script setup lang="ts">
import { computed, reactive, ref, useTemplateRef } from 'vue'
import { messageOf } from '../../../shared/contain.ts'
import { bestReceipt, describeScore, maxIdentityChars } from '../../../stage/protocol/submissions.ts'
import { storageNotice, unsupportedNotice } from '../../../stage/protocol/submissions.ts'
import type { Lab } from '../../../ui/labs/code/labs.ts'
import type { Work } from '../../../ui/labs/code/work.ts'
import { downloadLab, filesToSubmit } from '../files.ts'
import { strings } from '../strings.ts'
import type { LabSharing } from '../use-lab-sharing.ts'

const { lab, work, sharing } = defineProps<{ lab: Lab; work: Work; sharing: LabSharing }>()

const text = strings.submit
const field = { dir: 'auto', maxlength: maxIdentityChars }
const { reporter, status, improvement } = sharing
const submitted = computed(() => status.value.submitted)
const identity = reactive({ name: '', id: '' })
const isEditing = ref(false)
const asksForName = computed(() => isEditing.value || submitted.value === undefined)
const submitButton = useTemplateRef('submitButton')
const isSending = ref(false)
const problem = ref('')
/** Code that was submitted before gets its earlier version back. */
const sentVersion = ref<number>()
const receipts = computed(() => submitted.value?.receipts ?? [])
const receipt = computed(
  () => receipts.value.find(({ version }) => version === sentVersion.value) ?? receipts.value.at(-1),
)
const better = computed(() => {
  const best = bestReceipt(receipts.value)
  return best?.score && receipt.value?.score && best.score.points > receipt.value.score.points ? best : undefined
})

function toggleEditing(): void {
  const { name, id } = submitted.value!
  Object.assign(identity, { name, id })
  isEditing.value = !isEditing.value
}

async function submit(): Promise<void> {
  if (isSending.value) return
  // The fields disappear once there's a receipt, and would take the focus with them.
  submitButton.value!.focus()
  isSending.value = true
  problem.value = ''
  const { name, id } = asksForName.value ? identity : submitted.value!
  const files = filesToSubmit(lab, work)
  try {
    if (work.isUntouched && Object.keys(files).length === 1) throw new Error(text.untouched)
    const { version } = await reporter.value!.send({ submission: { name, id, files } })
    if (version === undefined) throw new Error(unsupportedNotice)
    sentVersion.value = version
    isEditing.value = false
  } catch (error) {
    problem.value = messageOf(error)
  } finally {
    isSending.value = false
  }
}
</script>

<template>
  <form class="submit-form panel" :aria-label="text.submit" @submit.prevent="submit">
    <div class="row">
      <template v-if="asksForName">
        <label>
          <span>{{ text.name }}</span>
          <input v-model="identity.name" v-bind="field" name="name" autocomplete="name" pattern=".*\S.*" required />
        </label>
        <label>
          <span>{{ text.id }}</span>
          <input v-model="identity.id" v-bind="field" name="id" />
        </label>
      </template>
      <button ref="submitButton" type="submit" class="button" :class="{ 'is-main': !receipt || improvement }">
        {{ isSending ? text.sending : receipt ? text.again : text.submit }}
      </button>
      <p v-if="!asksForName" class="parts">
        <span>{{ text.as }}</span>
        <bdi>{{ submitted!.name }}</bdi>
        <bdi v-if="submitted!.id">{{ `(${submitted!.id})` }}</bdi>
      </p>
      <button v-if="submitted" type="button" class="text-link" @click="toggleEditing">
        {{ isEditing ? text.cancel : text.edit }}
      </button>
      <p class="parts" role="status">
        <template v-if="receipt">
          <span>{{ text.receipt(receipt.version, new Date(receipt.submittedAt)) }}</span>
          <b v-if="receipt.score">{{ text.score(describeScore(receipt.score)) }}</b>
          <span v-else>{{ receipt.problem ? text.notScored(receipt.problem) : text.scoring }}</span>
          <span v-if="better">{{ text.counts(better.version, better.score!.points) }}</span>
        </template>
      </p>
    </div>
    <!-- If the sandbox rejects code that passes here, only its own failure can say why. -->
    <p v-if="improvement" class="parts" role="status">
      <b class="improvement">{{ improvement }}</b>
      <span v-if="receipt?.score?.failure">{{ text.failure(receipt.version, receipt.score.failure) }}</span>
    </p>
    <p v-if="problem" class="trouble parts" role="alert">
      <span>{{ text.failed(problem) }}</span>
      <template v-if="!work.isUntouched">
        <span>{{ text.retry }}</span>
        <button type="button" class="text-link" @click="downloadLab(lab, work)">{{ text.download }}</button>
      </template>
    </p>
    <p class="soft">{{ isEditing ? text.otherName : `${text.bestCounts} ${storageNotice}` }}</p>
  </form>
</template>

<style scoped>
.submit-form {
  display: grid;
  padding: 8px 14px;
  font-size: 15px;
  gap: 4px;
  overflow-wrap: anywhere;
}
.row,
.parts,
label {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 8px;
}
.row {
  column-gap: 12px;
}
.parts {
  gap: 0 0.3em;
}
p {
  margin: 0;
}
.soft {
  font-size: 14px;
}
.improvement {
  color: var(--tone-good);
}
input {
  width: 140px;
  padding: 4px 10px;
  border: 1px solid var(--soft);
  border-radius: 8px;
  background: var(--paper);
  font-size: 16px;
}
</style>
