<!-- During a session, lets the student ask the presenter for help, or volunteer their code for the projector. -->
<script setup lang="ts">
import { reactive, ref, useTemplateRef } from 'vue'
import { messageOf } from '../../shared/contain.ts'
import type { Lab } from '../../ui/labs/code/labs.ts'
import { allFiles } from '../../ui/labs/code/work.ts'
import { linkTo } from './steps/steps.ts'
import { strings } from './strings.ts'
import type { LabSharing } from './use-lab-sharing.ts'
import type { LabWork } from './use-work.ts'

const { labWork, sharing } = defineProps<{ lab: Lab; labWork: LabWork; sharing: LabSharing; isResults?: boolean }>()

const text = strings.room
const { reporter, status, currentError, improvement } = sharing
const dialog = useTemplateRef('dialog')
const answers = reactive({ name: '', seat: '', question: '' })
const helpProblem = ref('')
const codeStatus = ref('')

function open(): void {
  helpProblem.value = ''
  codeStatus.value = ''
  dialog.value!.showModal()
}

async function ask(): Promise<void> {
  try {
    await reporter.value!.ask({ ...answers, error: currentError.value })
    dialog.value?.close()
  } catch (error) {
    helpProblem.value = messageOf(error)
  }
}

async function withdraw(): Promise<void> {
  try {
    await reporter.value!.send({ help: null })
    dialog.value?.close()
  } catch (error) {
    helpProblem.value = messageOf(error)
  }
}

async function sendCode(): Promise<void> {
  const receipt = reporter.value!.send({ files: allFiles(labWork.work.value) })
  codeStatus.value = await receipt.then(({ number }) => text.sent(number), messageOf)
}
</script>

<template>
  <div v-if="reporter" class="room-button">
    <button
      type="button"
      class="button"
      :class="{ 'is-main': status.queuePosition }"
      :title="text.privacyNote"
      aria-live="polite"
      @click="open"
    >
      {{ status.queuePosition ? text.waiting(status.queuePosition) : text.ask }}
    </button>
    <a v-if="improvement && !isResults" class="resubmit" :href="linkTo(lab, lab.tasks.length)" :title="improvement">{{
      strings.submit.reminder
    }}</a>
    <div v-if="status.isHelpOffered" class="offer" role="alert">
      <p>{{ text.offer }}</p>
      <div class="actions">
        <button type="button" class="button is-main" @click="open">{{ text.accept }}</button>
        <button type="button" class="button" @click="withdraw">{{ text.decline }}</button>
      </div>
    </div>
    <dialog ref="dialog" :aria-label="text.ask">
      <form @submit.prevent="ask">
        <h2>{{ text.ask }}</h2>
        <label v-for="(label, field) of text.fields" :key="field">
          <span>{{ label }}</span>
          <input v-model="answers[field]" :name="field" dir="auto" />
        </label>
        <p class="soft">{{ text.helpNote }} {{ text.privacyNote }}</p>
        <p v-if="helpProblem || status.problem" class="trouble" role="alert">{{ helpProblem || status.problem }}</p>
        <div class="actions">
          <button type="submit" class="button is-main">{{ status.queuePosition ? text.update : text.submit }}</button>
          <button v-if="status.queuePosition" type="button" class="button" @click="withdraw">
            {{ text.withdraw }}
          </button>
          <button type="button" class="button" @click="dialog?.close()">{{ text.close }}</button>
        </div>
      </form>
      <footer>
        <p :class="{ soft: !codeStatus }" role="status">{{ codeStatus || text.sendNote }}</p>
        <button type="button" class="button" @click="sendCode">{{ text.send }}</button>
      </footer>
    </dialog>
  </div>
</template>

<style scoped>
.room-button {
  position: relative;
}
/* It appears after a check, which mustn't move the steps. */
.resubmit {
  position: absolute;
  top: 100%;
  right: 0;
  color: var(--tone-good);
  font-size: 13px;
  white-space: nowrap;
}
@media (max-width: 900px) {
  .resubmit {
    position: static;
    display: block;
    text-align: right;
  }
}
dialog,
.offer {
  box-sizing: border-box;
  width: min(460px, 100vw - 24px);
  padding: 20px;
  border: 1px solid var(--idle);
  border-radius: var(--radius);
  background: var(--panel);
  color: inherit;
}
dialog::backdrop {
  background: rgb(0 0 0 / 40%);
}
.offer {
  position: fixed;
  z-index: 10;
  top: 80px;
  right: 12px;
  width: 300px;
  border: 2px solid var(--tone-good);
}
form,
.offer {
  display: grid;
  gap: 12px;
}
h2,
p {
  margin: 0;
}
label {
  display: grid;
  font-weight: 600;
}
input {
  min-width: 0;
  padding: 8px 10px;
  border: 1px solid var(--idle);
  border-radius: 8px;
  background: var(--paper);
  font-size: 16px;
  font-weight: 400;
}
.actions,
footer {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
footer {
  padding-top: 14px;
  border-top: 1px solid var(--hairline);
  margin-top: 18px;
}
</style>
