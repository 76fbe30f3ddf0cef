import type { ResponsibleCode } from '@peerlab/engine/judging'

export const strings = {
  outdated: 'before your last edit',
  picture: 'Your network',
  examples: 'Examples',
  dashboard: 'Dashboard',
  back: 'Back to the failure',
  replay: 'Replay this run',
  handle: 'Selected event',
  at: (time: string): string => ` at ${time}`,
  everything: 'All fields, callbacks, timers, and console output',
  diverged: "The replay differs from the check's run here, so this event's state isn't available.",
  marked: ({ line, method, kind, note }: ResponsibleCode): string =>
    `, line ${line}${method ? `, in ${method}` : ''}${kind === 'exception' ? '' : `: ${note}`}`,
  notYourCode: 'Your code didn’t run at this event.',
}
