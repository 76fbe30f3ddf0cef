export const strings = {
  savedOnDisk: 'Saved to labs/',
  saving: 'Saving to labs/…',
  savedInBrowser: 'Saved in this browser',
  conflict: (lab: string) =>
    `Your code changed both in this browser and in labs/${lab}. The editor has the code from labs/, and the browser’s is under “History”.`,
  imported: (lab: string) =>
    `This page now edits labs/${lab}, so the code that you’d saved in this browser was copied there.`,
  reset: (lab: string) => `A file in labs/${lab} went back to the starter. Your earlier code is under “History”.`,
  missing: (lab: string, files: readonly string[]) =>
    `labs/${lab} no longer has ${files.join(' or ')}, so that code is only in this browser.`,
  restore: 'Save it to labs/ again',
  remote:
    'You opened this page through a proxy or from another computer, so it can’t read or change the files in labs/. ' +
    'Your code is saved only in this browser. Use “Download” to get it, or edit the files in your own editor.',
  progressFailed: (reason: string) => `Your points and hints stay in this browser until they can be saved. ${reason}`,
  legacyEncoding: (file: string) =>
    `${file} isn’t encoded as UTF-8, so some letters may look wrong here. If they do, save it as UTF-8 in your own editor first. ` +
    'An edit here saves it as UTF-8, as you see it, and copies the original to .peerlab/backups.',
  failed: (lab: string, reason: string) =>
    `Your edits stay in this browser until they can be saved to labs/${lab}. ${reason}`,
  unreachable: (port: string) => `The server isn’t responding. To restart it, run: npx peerlab practice --port ${port}`,
  otherWorkspace: (port: string) =>
    `Port ${port} now serves another workspace. Serve yours on it again, or reload to open the other one.`,
  absent: (lab: string) => `Your workspace has no labs/${lab}, so your code is only in this browser.`,
  otherLanguage: (lab: string, language: string) =>
    `You’re doing this lab in ${language}. This editor is for TypeScript, so its code and points stay in this browser. ` +
    `To switch, run: npx peerlab lab watch ${lab} --lang ts`,
}
