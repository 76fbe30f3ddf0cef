import { computed, type ComputedRef } from 'vue'
import { fetchedLabsEntry } from '../../stage/protocol/lab-files.ts'
import { addressEntry, labQrCodePath, practicePath } from '../../stage/protocol/messages.ts'
import { room } from '../room/room-state.ts'
import { shortAddress } from '../room/short-address.ts'

export interface LabLink {
  readonly url: string
  /** The site's address as people type it. */
  readonly host: string
  readonly path: string
  /** See {@link labCommands}. */
  readonly commands: readonly string[]
  /** The URL of the QR code's image. Undefined unless the session is shared. */
  readonly qrCode: string | undefined
}

/** Returns the commands that start a lab in a terminal, and join the session at this host, if there is one. */
export function labCommands(lab: string, host: string | undefined): readonly string[] {
  const watch = `npx peerlab lab watch ${lab}`
  if (host === undefined) return [watch]
  const needsFetch = room.get(fetchedLabsEntry)?.includes(lab) === true
  return needsFetch ? [`npx peerlab lab fetch --session ${host}`, watch] : [`${watch} --session ${host}`]
}

/** Returns how the audience can open a lab. */
export function useLabLink(lab: string): ComputedRef<LabLink> {
  return computed(() => {
    const address = room.get(addressEntry)
    const root = address ?? new URL(import.meta.env.BASE_URL, location.href).href
    const path = practicePath(lab)
    return {
      url: root + path,
      host: shortAddress(root),
      path,
      commands: labCommands(lab, address ? shortAddress(address) : undefined),
      qrCode: address ? `${labQrCodePath(lab)}?${address}` : undefined,
    }
  })
}
