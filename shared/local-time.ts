/** Returns what this computer's clock shows at a time, such as `2027-01-10T09:14:00.000`. */
export function toLocalIsoString(time: Date): string {
  return new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString().slice(0, -1)
}

/** Returns a date such as `2027-01-10`, in this computer's time zone. */
export const toLocalDate = (time: Date): string => toLocalIsoString(time).slice(0, 10)
