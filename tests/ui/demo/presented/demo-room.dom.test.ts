import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import DemoRoom from '../../../../ui/demo/presented/DemoRoom.vue'
import { strings } from '../../../../slides/theme/strings.ts'
import { click, settle } from '../../support/page.ts'

function open() {
  const seats = ref([
    { name: 'Gone', row: 1, isHere: false },
    { name: '', row: 2, isHere: true },
    { name: 'Ada', row: 5, isHere: true },
  ])
  const cast = { seats, canForge: ref(true), attacker: ref<number>(), crashRow: vi.fn<(row: number) => void>() }
  return { cast, page: mount(DemoRoom, { props: { cast, player: { scenario: ref({ actions: {} }) } } }) }
}

test('crashing a seating row targets the selected row, or the first occupied row if everyone has left the selected row', async () => {
  const { cast, page } = open()
  await page.get('select').setValue('5')
  await click(page, strings.room.crashRow)
  expect(cast.crashRow).toHaveBeenLastCalledWith(5)
  cast.seats.value[2].isHere = false
  await settle()
  await click(page, strings.room.crashRow)
  expect(cast.crashRow).toHaveBeenLastCalledWith(2)
})

test("connected phones are listed as possible attackers, and aren't renumbered when other phones disconnect", async () => {
  const { cast, page } = open()
  const options = page.findAll('label option')
  expect(options.map((option) => option.text())).toEqual([strings.room.nobody, strings.room.phone(2), 'Ada'])
  await options[2].setValue()
  expect(cast.attacker.value).toBe(3)
})
