export const strings = {
  title: 'Your design',
  editFile: 'Edit the file',
  useControls: 'Back to the controls',
  notEditable: (brief: string): string =>
    `The controls need “${brief}” in “designs” to be an empty string or a link to this brief’s scenario. Edit the file to fix it.`,
  within: (limit: number): string => `within ${limit}`,
  over: (limit: number): string => `over ${limit}`,
  never: '∞',
  runs: (count: number): string =>
    count === 1 ? 'Measured on the run that Check uses' : `The mean of the ${count} runs that Check uses`,
}

/** The picture's caption, by brief. */
export const captions: { readonly [brief: string]: string } = {
  valley: 'The crossed-out phone is underwater. The others send [{messages} packets](special) in this run.',
  lobby: 'The host leaves after 20 s, and the players get [{played} of the match](special) in this run.',
  prices: 'The exchange publishes three prices, which take [{messages} packets](special) in this run.',
  cameras: 'The server sends [{fromServer} of the update](special) in this run.',
  archive: 'Half of the nodes leave at once, and [{lost} of the documents](special) are lost in this run.',
  votes: 'After the cable is repaired, [{together} of the members](special) agree in this run.',
}
