import { expect, onTestFinished, test, vi } from 'vitest'
import { nextTick } from 'vue'
import { audienceTag } from '../../../../stage/protocol/presentation.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { joinRoom } from '../../../ui/support/room.ts'

test.each([
  { isAudiencePage: true, isRestored: false, answers: [true], reloads: 1 },
  { isAudiencePage: true, isRestored: true, answers: [false, true], reloads: 1 },
  { isAudiencePage: true, isRestored: true, answers: [true, true], reloads: 0 },
  { isAudiencePage: true, isRestored: false, answers: [false, false], reloads: 0 },
  { isAudiencePage: false, isRestored: false, answers: [false, true], reloads: 0 },
])("a presenter with the audience's page reloads, but never in a loop: %j", async (each) => {
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {})
  onTestFinished(() => reload.mockRestore())
  document.head.innerHTML = each.isAudiencePage ? `<meta name="${audienceTag}">` : ''
  mockModules({ '/slides/theme/deck/page-load.ts': { isRestored: () => each.isRestored } })
  const { welcome } = await joinRoom(null)
  const { reloadAfterSignIn } = await import('../../../../slides/theme/deck/reload-after-sign-in.ts')
  reloadAfterSignIn()
  for (const leads of each.answers) {
    welcome(leads)
    await nextTick()
  }
  expect(reload).toHaveBeenCalledTimes(each.reloads)
})
