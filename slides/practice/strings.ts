/** Every word that the practice site itself says, in one place. The labs' own words are in the labs. */
export const strings = {
  title: 'Practice',
  list: {
    intro:
      'Every lab of the course in this browser. Nothing to install, and your files stay here until you hand them in.',
    minutes: (minutes: number) => `about ${minutes} minutes`,
    notGraded: 'not graded',
    download: 'Download all my files',
    nothingYet: 'Nothing to download yet: open a lab and start.',
    load: 'Load files',
    loaded: (labs: readonly string[]) => `Loaded: ${labs.join(', ')}.`,
    replaced: (labs: readonly string[]) => `Your previous code is under “Earlier versions” in ${labs.join(', ')}.`,
    skipped: (labs: readonly string[]) => `Skipped unchanged starter files: ${labs.join(', ')}.`,
  },
  /** Why these marks are no grade. */
  marks: [
    'Marks on this page are only for practice. They are calculated in your browser, where anybody can change them.',
    'For a grade, hand in the downloaded files: your instructor’s grader judges them again, in other networks too.',
  ].join(' '),
  back: 'All labs',
  tabs: { task: 'Task', checks: 'Checks', run: 'Run', questions: 'Questions', file: 'File' },
  task: 'Your code is saved as you type. Commands are for a terminal: here, use the buttons.',
  check: 'Check',
  stop: 'Stop',
  points: (points: number, max: number) => `${points} of ${max} points`,
  tasks: (passed: number, all: number) => `${passed} of ${all} ${all === 1 ? 'task' : 'tasks'}`,
  files: {
    download: 'Download',
    downloadTitle: 'The files to hand in, as a ZIP archive',
    load: 'Load',
    loadTitle: 'Load your files: a .ts file, or a ZIP archive downloaded here',
    notFound: (name: string, file: string) => `${name} has no file of this lab; it needs ${file}.`,
    unreadable: (name: string) => `${name} cannot be read as a ZIP archive.`,
    starter: 'Back to the starter',
    undo: 'Undo: bring my file back',
    kept: 'Kept in this browser',
    notKept:
      'This browser cannot save your work: its storage is full or not allowed. Download your files before you close this page.',
  },
  versions: {
    title: (count: number) => `Earlier versions (${count})`,
    describe: (editedAt: number | undefined, lineCount: number) => {
      const time = editedAt && new Date(editedAt).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'medium' })
      return `${time ?? 'Undated'} · ${lineCount} ${lineCount === 1 ? 'line' : 'lines'}`
    },
    restore: 'Restore',
    export: 'Export',
    delete: 'Delete',
    confirmDelete: (version: string) => `Permanently delete this version?\n${version}`,
    conflict: 'This file was also edited in another tab. That tab’s code is under “Earlier versions”.',
    unreadable: [
      'Your saved work for this lab is damaged or comes from a newer version of Peerlab, so the editor opened the starter.',
      'Once you make a change, you can export the saved data from “Earlier versions”.',
    ].join(' '),
  },
  /** Only where the leader of a room serves this site. */
  room: {
    sees: 'The leader sees how many people pass each task, but no names.',
    hand: 'Show in the room',
    heard: (number: number) => `The leader has your file, as number ${number}, and can run it on the projector.`,
    gone: 'The slides do not respond. Are you still in the room’s network?',
  },
  editor: {
    label: (file: string) => `${file}. Escape, then Tab leaves the editor.`,
    keys: 'Ctrl + Enter checks',
  },
  checks: {
    none: 'Press Check, or Ctrl + Enter. Each task is judged separately.',
    working: (title: string) => `Checking: ${title}`,
    summary: (passed: number, all: number) => `${passed} of ${all} ${all === 1 ? 'task passes' : 'tasks pass'}.`,
    changed: 'The file has changed since.',
    status: {
      open: 'not checked',
      working: 'is being checked',
      passed: 'passed',
      failed: 'failed',
      crashed: 'threw an error',
      missing: 'not there yet',
      hung: 'did not come back',
    },
    points: (points: number) => `${points} points`,
    doesNotCompile: 'The file cannot be read as TypeScript',
    place: (file: string, line: number, column: number) => `${file}, line ${line}, column ${column}`,
    hung: [
      'Your code did not come back within 8 seconds: a loop in it does not end. It was stopped; the page still works.',
      'Fix the loop, and check again.',
    ].join(' '),
    tooNested: 'the brackets in this file are nested too deep: split the code into functions',
    noWorker: 'The checks could not be started in this browser.',
    property: 'must be true',
    expected: 'expected',
    happened: 'happened',
    why: 'why',
    call: 'call',
    network: 'where',
    step: (time: number, node: number, text: string) =>
      `${Number(time.toFixed(1))} ms: ${node < 0 ? '' : `node ${node} `}${text}`,
    more: (count: number) => `… ${count} more steps …`,
    measured: (name: string, value: number, limit: number) =>
      `${name}: ${Number(value.toFixed(2))}, at most ${Number(limit.toFixed(2))}`,
    see: 'See this run',
    printed: 'Your code printed',
    hint: (next: number, all: number) => `Hint ${next} of ${all}`,
  },
  run: {
    wayOut: 'Check shows where it fails.',
    again: 'Run my file as it is now',
    broken: 'Your file has an error: fix it before you run it.',
    own: 'A run with your own code.',
    course: 'A run with the course’s own protocol.',
  },
  questions: {
    intro: 'Questions about a run of your own code. The answers come from that run.',
    ask: 'Ask me',
    askAgain: 'Ask again',
    none: 'There is nothing to ask yet: your code has to complete a run first. Check shows what is missing.',
    noneInLab: 'This lab has no questions.',
    see: 'See the run',
    answer: 'Answer',
    right: 'Right.',
    wrong: (answer: string) => `No: it is ${answer}.`,
  },
} as const
