let isLeaving = false

/**
 * Starts a reload or another navigation, unless an earlier call has. Firefox closes a page's WebSocket as soon as it
 * starts to leave, so a reload at each reconnect would keep canceling a slow page load.
 */
export function leavePage(navigate = (): void => location.reload()): void {
  if (isLeaving) return
  isLeaving = true
  navigate()
}
