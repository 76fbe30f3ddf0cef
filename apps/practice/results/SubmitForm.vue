<!-- During a session, submits the lab to the presenter, and shows the receipt and the score. -->
<script setup lang="ts">
import { computed, nextTick, reactive, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { messageOf } from '../../../shared/contain.ts'
import { NoResponseError } from '../../../stage/protocol/lab-reporter.ts'
import { describeBetterVersions, describePerson, describeScore } from '../../../stage/protocol/submissions.ts'
import { identityChanges, maxIdentityChars } from '../../../stage/protocol/submissions.ts'
import { retryNotice, storageNotice, unsupportedNotice } from '../../../stage/protocol/submissions.ts'
import type { IdentityChange, Submission } from '../../../stage/protocol/submissions.ts'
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
/** After **Change**, the form asks who is there, and then has the fields for that answer. */
const change = ref<IdentityChange | 'asking'>()
const answer = computed(() => (change.value === 'asking' ? undefined : change.value))
const isAsking = computed(() => change.value === 'asking' && submitted.value !== undefined)
const asksForName = computed(() => answer.value !== undefined || submitted.value === undefined)
const form = useTemplateRef('form')
const submitButton = useTemplateRef('submitButton')
const isSending = ref(false)
const problem = ref('')
/** A submission that got no response. Sending it again is safe, because the same code is stored only once. */
const unconfirmed = shallowRef<Submission>()
/** Code that was submitted before gets its earlier version back. */
const sentVersion = ref<number>()
/** Someone else mustn't take the last person's receipts for their own. */
const receipts = computed(() => (change.value === 'someone-else' ? [] : (submitted.value?.receipts ?? [])))
const receipt = computed(
  () => receipts.value.find(({ version }) => version === sentVersion.value) ?? receipts.value.at(-1),
)

watch(status, (latest) => {
  if (unconfirmed.value !== undefined && latest.problem === undefined) void send(unconfirmed.value)
})

async function choose(choice: IdentityChange): Promise<void> {
  const { name = '', id = '' } = choice === 'correction' ? submitted.value! : {}
  Object.assign(identity, { name, id })
  change.value = choice
  await nextTick()
  form.value!.querySelector('input')!.focus()
}

async function submit(): Promise<void> {
  // The fields disappear once there's a receipt, and would take the focus with them.
  submitButton.value!.focus()
  const { name, id } = asksForName.value ? identity : submitted.value!
  await send({ name, id, change: answer.value, files: filesToSubmit(lab, work) })
}

async function send(submission: Submission): Promise<void> {
  if (isSending.value) return
  isSending.value = true
  problem.value = ''
  unconfirmed.value = undefined
  try {
    if (work.isUntouched && Object.keys(submission.files).length === 1) throw new Error(text.untouched)
    const { version, needsChange } = await reporter.value!.send({ submission })
    if (version === undefined && !needsChange) throw new Error(unsupportedNotice)
    sentVersion.value = version
    change.value = needsChange ? 'asking' : undefined
    if (needsChange) problem.value = text.otherTab
  } catch (error) {
    problem.value = messageOf(error)
    if (error instanceof NoResponseError) unconfirmed.value = submission
  } finally {
    isSending.value = false
  }
}
</script>

<template>
  <form ref="form" class="submit-form panel" :aria-label="text.submit" @submit.prevent="submit">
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
      <button
        v-show="!isAsking"
        ref="submitButton"
        type="submit"
        class="button"
        :class="{ 'is-main': !receipt || improvement }"
      >
        {{ isSending ? text.sending : receipt ? text.again : text.submit }}
      </button>
      <p v-if="!asksForName && !isAsking" class="parts">
        <span>{{ text.as }}</span>
        <bdi>{{ submitted!.name }}</bdi>
        <bdi v-if="submitted!.id">{{ `(${submitted!.id})` }}</bdi>
      </p>
      <button v-if="submitted" type="button" class="text-link" @click="change = change ? undefined : 'asking'">
        {{ change ? text.cancel : text.edit }}
      </button>
      <p class="parts" role="status">
        <template v-if="receipt">
          <span>{{ text.receipt(receipt.version, new Date(receipt.submittedAt)) }}</span>
          <b v-if="receipt.score">{{ text.score(describeScore(receipt.score)) }}</b>
          <span v-else>{{ receipt.problem ? text.notScored(`${receipt.problem} ${retryNotice}`) : text.scoring }}</span>
          <span v-if="receipt.score">{{ describeBetterVersions(receipt.score, receipts).join(' ') }}</span>
        </template>
      </p>
    </div>
    <div v-if="isAsking" class="row" role="group" :aria-label="text.edit">
      <p class="question" role="status">{{ text.who(describePerson(submitted!)) }}</p>
      <button v-for="choice in identityChanges" :key="choice" type="button" class="button" @click="choose(choice)">
        {{ text.changes[choice] }}
      </button>
    </div>
    <!-- If the sandbox rejects code that passes here, only its own failure can say why. -->
    <p v-if="improvement && receipt" class="parts" role="status">
      <b class="improvement">{{ improvement }}</b>
      <span v-if="receipt?.score?.failure">{{ text.failure(receipt.version, receipt.score.failure) }}</span>
    </p>
    <p v-if="problem" class="trouble parts" role="alert">
      <span>{{ unconfirmed ? text.unconfirmed(problem) : text.failed(problem) }}</span>
      <template v-if="!work.isUntouched">
        <span>{{ unconfirmed ? text.keepsTrying : text.retry }}</span>
        <button type="button" class="text-link" @click="downloadLab(lab, work)">{{ text.download }}</button>
      </template>
    </p>
    <p class="soft">{{ answer ? text.effects[answer] : `${text.bestCounts} ${storageNotice}` }}</p>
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
  gap: 8px 12px;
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
.question {
  flex-basis: 100%;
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
