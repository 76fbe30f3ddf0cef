import { computed, type ComputedRef } from 'vue'
import { addressEntry, labQrCodePath, practicePath } from '../../stage/protocol/messages.ts'
import { room } from '../room/room-state.ts'
import { shortAddress } from '../room/short-address.ts'

export interface LabLink {
  readonly url: string
  /** The site's address as people type it. */
  readonly host: string
  readonly path: string
  /** Starts the lab in a terminal, and joins the session if it's shared. */
  readonly command: string
  /** The URL of the QR code's image. Undefined unless the session is shared. */
  readonly qrCode: string | undefined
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
      command: `npx peerlab lab watch ${lab}${address ? ` --session ${shortAddress(address)}` : ''}`,
      qrCode: address ? `${labQrCodePath(lab)}?${address}` : undefined,
    }
  })
}
