import { readonly, ref } from 'vue'
import { heartbeatIntervalMs, roomPath, type EntryChange, type ServerMessage } from '../../stage/protocol/messages.ts'

const healthCheckIntervalMs = 250
/** A healthy server accepts a new connection well within this time, so a brief dropout raises no alarm. */
const reconnectGraceMs = 2000
/** Long enough for a congested network, and for the 5 s by which Chromium can delay a WebSocket. */
const connectTimeoutMs = 8000
/** A window probes often for as long as a restart takes, and then slows down to spare the network. */
const restartDurationMs = 20_000
const quickProbeIntervalMs = 700
const slowProbeIntervalMs = 3000

const isDown = ref(false)
/** True while this window has lost the session server and can't reconnect. */
export const isServerDown = readonly(isDown)

const reconnects = ref(0)
/** Increases when the server responds after an outage, however brief. */
export const reconnectCount = readonly(reconnects)

/**
 * Connects this window to the session server, and reconnects if the socket closes or the heartbeats stop. After a
 * laptop wakes from sleep, a dead socket often still appears to be open. Changes made while disconnected are dropped,
 * because replaying them could revert the session to an older state. `room.save` resends the ones that matter.
 */
export function connectToStage(onMessage: (message: ServerMessage) => void): (change: EntryChange) => void {
  let socket: WebSocket
  let lastMessageMs = 0
  /** When the current outage was detected. Undefined while the server is responding. */
  let lostAtMs: number | undefined
  /** False for a first connection, however slow it is. */
  let isReconnecting = false
  let lastProbeMs = 0
  let pendingProbeCount = 0
  /**
   * The number of unacknowledged changes per entry. Until an entry's changes are acknowledged, the server's values for
   * that entry are stale.
   */
  const unacknowledged = new Map<string, number>()

  function open(): void {
    lastMessageMs = Date.now()
    unacknowledged.clear()
    const currentSocket = new WebSocket(new URL(roomPath, location.href.replace(/^http/, 'ws')))
    socket = currentSocket
    currentSocket.onopen = () => (lastMessageMs = Date.now())
    currentSocket.onmessage = ({ data }: MessageEvent<string>) => {
      if (currentSocket !== socket) return
      lastMessageMs = Date.now()
      if (isReconnecting) reconnects.value++
      isReconnecting = false
      lostAtMs = undefined
      isDown.value = false
      const message = JSON.parse(data) as ServerMessage
      if (message.answers !== undefined) adjustUnacknowledged(message.answers, -1)
      onMessage({ ...message, entries: message.entries.filter(([name]) => !unacknowledged.has(name)) })
    }
  }

  function adjustUnacknowledged(name: string, delta: 1 | -1): void {
    const remaining = (unacknowledged.get(name) ?? 0) + delta
    if (remaining > 0) unacknowledged.set(name, remaining)
    else unacknowledged.delete(name)
  }

  function checkConnection(): void {
    isDown.value = lostAtMs !== undefined && Date.now() - lostAtMs > reconnectGraceMs
    const hasTimedOut = Date.now() - lastMessageMs > 3 * heartbeatIntervalMs
    if (!hasTimedOut && socket.readyState !== WebSocket.CLOSED) return
    lostAtMs ??= Date.now()
    if (socket.readyState === WebSocket.CONNECTING && Date.now() - lastMessageMs < connectTimeoutMs) return
    isReconnecting = true
    socket.close()
    const isQuick = pendingProbeCount === 0 && Date.now() - lostAtMs < restartDurationMs
    if (Date.now() - lastProbeMs >= (isQuick ? quickProbeIntervalMs : slowProbeIntervalMs)) void reopenIfServerIsUp()
  }

  /** Browsers delay a WebSocket after failed ones, Firefox by up to a minute, but they don't delay HTTP requests. */
  async function reopenIfServerIsUp(): Promise<void> {
    const lostSocket = socket
    lastProbeMs = Date.now()
    pendingProbeCount++
    const isUp = await isServerUp()
    pendingProbeCount--
    // A stalled probe doesn't hold up the next one, which may have reconnected in the meantime.
    if (isUp && socket === lostSocket) open()
  }

  open()
  setInterval(checkConnection, healthCheckIntervalMs)
  // Browsers throttle timers in hidden tabs, so check the connection again as soon as this tab becomes visible.
  document.addEventListener('visibilitychange', checkConnection)
  return (change) => {
    if (socket.readyState !== WebSocket.OPEN) return
    adjustUnacknowledged(change.entry[0], 1)
    socket.send(JSON.stringify(change))
  }
}

/** A proxy answers with an error while the server is down. If it resets the connection, Firefox tries a GET ten times. */
async function isServerUp(): Promise<boolean> {
  const request = { method: 'POST', signal: AbortSignal.timeout(connectTimeoutMs) }
  const response = await fetch(roomPath, request).catch(() => undefined)
  return response?.ok === true
}
