export const strings = {
  traffic: (packets: number): string =>
    packets === 0
      ? 'The nodes send [no packets](bad).'
      : `The nodes send [${packets.toLocaleString('en')} packet${packets === 1 ? '' : 's'}](good) in this run.`,
}
