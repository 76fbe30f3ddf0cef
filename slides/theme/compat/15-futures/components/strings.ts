/** UI strings for the slide that runs the student's designs. */
export const strings = {
  bounds: (bounds: readonly { readonly name: string; readonly most: number }[]) =>
    bounds.map(({ name, most }) => `${name}: at most ${most.toLocaleString('en')}`).join(' · '),
  yours: 'Your design',
  defaults: 'Default settings',
  caption: (brief: string) => `**Design brief: ${brief}.** The lab checks your design against the limits below.`,
  noDesign: (file: string) =>
    `You have no design yet, so this run uses the default settings. Adjust them, paste the run’s link into ${file}, and save.`,
  noDesignHere:
    'This run uses the design brief’s default settings. To see your own designs, run npx peerlab start futures on your computer.',
  badDesign: (brief: string, happened: string, expected: string) =>
    `Invalid design for ${brief}: ${happened}. Expected ${expected}.`,
} as const
