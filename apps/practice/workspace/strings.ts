export const strings = {
  savedOnDisk: 'Saved to labs/',
  savedInBrowser: 'Saved in this browser',
  conflict: (lab: string) =>
    `Your code changed both in this browser and in labs/${lab}. The editor has the code from labs/, and the browser’s is under “History”.`,
  imported: (lab: string) =>
    `This page now edits labs/${lab}, so the code that you’d saved in this browser was copied there.`,
  failed: (lab: string, reason: string) =>
    `Your edits stay in this browser until they can be saved to labs/${lab}. ${reason}`,
  unreachable: (port: string) => `The server isn’t responding. To restart it, run: npx peerlab practice --port ${port}`,
  otherWorkspace: (port: string) =>
    `Port ${port} now serves another workspace. Serve yours on it again, or reload to open the other one.`,
  absent: (lab: string) => `Your workspace has no labs/${lab}, so your edits stay in this browser.`,
  otherLanguage: (lab: string, language: string) =>
    `You’re doing this lab in ${language}. This editor is for TypeScript, so its code and points stay in this browser. ` +
    `To switch, run: npx peerlab lab watch ${lab} --lang ts`,
}
