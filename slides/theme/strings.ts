import type { Span } from './plan.ts'
import type { LabProgress } from '../../stage/lab-progress.ts'

/** Every word that the theme itself puts on a slide, in one place. The decks' own words are in the decks. */
export const strings = {
  plan: {
    label: 'Plan for the presenter',
    thisSlide: (slide: number, minutes: number) => `Slide ${slide}: ${minutes} min`,
    optional: 'optional',
    core: 'core',
    part: (name: string, all: number, core: number) =>
      `part “${name}”: ${all} min${core === all ? '' : `, core ${core}`}`,
    all: ({ from, to, of }: Span) => `everything: minute ${from} to ${to} of ${of}`,
    coreOnly: ({ from, to, of }: Span) => `core only: minute ${from} to ${to} of ${of}`,
    skipped: 'core only: skip this slide',
  },
  stage: {
    alone: 'You run this yourself.',
    follow: 'Follow the leader',
    invitation: 'Address of these slides',
    code: 'QR code of the address',
    install: 'Install it from here',
    phone: 'Only for you: control the slides by phone',
    black: 'The room sees black: b',
    back: 'Back',
    next: 'Next',
    takePart: 'Vote and ask',
    lostLead: 'This window no longer leads. Open the link from the terminal again.',
    slide: (slide: number, title: string) => `Slide ${slide}: ${title}`,
    answer: (option: string) => `The answer: ${option}.`,
    resetTimer: 'Reset the timer of the talk?',
    oneBrowser: 'Published site: only windows of this browser stay in sync',
  },
  room: {
    title: (phones: number) => `The room: ${phones} ${phones === 1 ? 'phone' : 'phones'}. Ask, lock, new group`,
    lock: 'Lock the phones: nobody changes the demo',
    live: 'Show votes as they come',
    beginAnew: 'New group …',
    confirmNew:
      'Start with a new group? The votes, questions and names of this one are archived, and all screens go to slide 1.',
    newRejected: (reason: string) => `Couldn’t start a new group. ${reason}`,
    newUnreachable: 'Couldn’t start a new group. Check that "npx peerlab start" is still running, then try again.',
    phones: (phones: number) =>
      phones === 1 ? '1 phone is a node of this run' : `${phones} phones are nodes of this run`,
    phone: (number: number) => `phone ${number}`,
    row: 'Row',
    rowNumber: (row: number) => `row ${row}`,
    crashRow: 'Crash this row',
    cut: 'Cut the network in two',
    heal: 'Heal the cut',
    attacker: 'A volunteer who may forge messages:',
    nobody: 'nobody',
    forge: 'send forged messages',
  },
  agenda: {
    lab: (lab: string) => `Lab ${lab}`,
    pause: 'Break',
    end: 'Thank you',
    takeHome: 'On your phone, you can save your answers, the slides and the labs.',
    back: (time: string) => `back at ${time}`,
    minutes: (minutes: number) => `${minutes} minutes`,
    finished: (done: number, computers: number) => `${done} of ${computers} have finished`,
    less: '5 minutes less',
    more: '5 minutes more',
  },
  votes: {
    answered: (answers: number, phones: number) => `${answers} of ${phones} have answered`,
    left: (seconds: number) => (seconds === 0 ? 'Time is up' : `${seconds} s left`),
    countdown: 'Last 20 seconds',
    show: 'Show the votes',
  },
  polls: {
    title: 'Ask the room',
    ask: 'Ask',
    question: 'Your question, or just say it aloud',
    /** Stands over the answers where the leader only says the question. */
    any: 'Your answer?',
    yes: 'Yes',
    no: 'No',
    yesOrNo: 'Yes or no',
    letters: 'A, B, C or D',
    number: 'A number',
    words: 'A word',
    clear: 'What was clear?',
    unclear: 'What is still unclear?',
    send: 'Send',
    sent: (answer: number | string) => `Your answer: ${answer}`,
    end: 'Back to the slide',
  },
  winners: {
    title: 'Most right answers',
    none: 'No right answers with a name yet',
    right: (right: number, asked: number) => `${right} of ${asked}`,
    show: 'Show the winners',
  },
  questions: {
    shown: 'A question from the room',
    title: (open: number, first = '') => (open === 0 ? 'No open questions' : `${open} open: ${first}`),
    answer: 'Your answer, for those who want it in writing',
    keys: 'a shows the first question, x removes it',
    remove: (question: string) => `Remove: ${question}`,
    names: (names: number) => `${names} ${names === 1 ? 'name' : 'names'}: a click removes one`,
    removed: (texts: number) => `${texts} removed: a click brings one back`,
  },
  arena: {
    /** Who plays, and whether a new table is on its way. Without a server there is nobody. */
    state: (
      state: { readonly players: number; readonly isPlaying: boolean; readonly problem?: string } | undefined,
    ) => {
      if (state === undefined) return 'Sample players of the kit.'
      if (state.problem !== undefined)
        return `This table is older: the last game could not be played (${state.problem}).`
      const players =
        state.players === 0
          ? 'Sample players of the kit'
          : state.players === 1
            ? '1 file from the room'
            : `${state.players} files from the room`
      return state.isPlaying ? `${players}. A new table is on its way …` : `${players}.`
    },
  },
  volunteers: {
    title: 'Whose file runs here',
    own: 'my own',
    number: (number: number) => `number ${number}`,
    runs: (name: string) => `The file of ${name}`,
    none: (lab: string) => `Others send you theirs with: npx peerlab lab show ${lab}`,
  },
  predict: {
    votesFor: (option: string) => `Hands for: ${option}`,
    hands: (votes: number) => (votes === 1 ? '1 vote' : `${votes} votes`),
    reveal: 'Show what happened',
    hide: 'Hide what happened',
    happened: 'this happened',
    phones: 'Vote with your phone',
    choose: 'Click a letter to vote',
    legend: 'Without a phone: raise a hand, the leader types the number',
    saidBefore: 'You said',
    nobodySaid: 'The answer:',
  },
  quiz: {
    from: (module: number, question: string) => `Module ${module}: ${question}`,
    progress: (question: number, questions: number) => `Question ${question} of ${questions}`,
    right: 'right',
    yours: 'your choice',
    reveal: 'Show the answer',
    next: 'Next question',
    keys: (options: number) => `Keys 1 to ${options} choose`,
  },
  overview: {
    modules: 'Module',
    labs: 'Labs',
    ready: 'ready',
    amount: (modules: number, labs: number) => `${modules} modules, ${labs} labs.`,
    read: 'Read on your own',
    playground: 'Playground',
    glossary: 'Glossary',
    systems: 'Field guide',
    reference: 'Engine reference',
    progress: ({ passed, tasks, points, maxPoints }: LabProgress) =>
      points === undefined
        ? `${passed} of ${tasks} ${tasks === 1 ? 'task' : 'tasks'}`
        : `${points} of ${maxPoints} points`,
    /** Under the table: where the numbers come from, or why there are none. */
    told: 'Each check of a lab changes your points here.',
    unreadable: 'Your progress file is broken. The next check of a lab writes a new one.',
    /** In the built site, where each lab leads to the practice site beside it. */
    practice: 'Choose a lab to do it in this browser.',
    notTold: 'Started with npm start, this shows your points.',
  },
  siteMenu: 'Site',
  /** Under a slide that a browser prints. */
  onPaper: 'This is one slide. A PDF of all slides: npx peerlab export',
  glossary: {
    title: 'Words of the course',
    search: 'Search',
    none: 'No matches in the glossary.',
    claims: 'What many texts say, and what is true',
    verdict: (verdict: string) => `${verdict.charAt(0).toUpperCase()}${verdict.slice(1)}.`,
  },
  systems: {
    title: 'Field guide',
    search: 'Search',
    none: 'No matches in the field guide.',
    finds: 'Search',
    moves: 'Transfer',
    center: 'Center',
    taught: 'Lesson',
    status: (month: string) => `Status, ${month}`,
    run: 'Run it',
    code: 'The code, with its own packages',
  },
  source: (names: readonly string[]) => `${names.length === 1 ? 'Source' : 'Sources'}: ${names.join('; ')}`,
  lab: {
    handOver: 'Now you',
    checked: (computers: number) =>
      `Lab checked on ${computers} ${computers === 1 ? 'computer' : 'computers'}. Tasks that pass:`,
    inRoom: 'To show the leader how many tasks pass, without names, add:',
    watches: 'Checks this file each time you save it:',
    /** In the built site, where the practice site is beside the slides. */
    inBrowser: 'Or in this browser',
  },
  transfer: 'Transfer case',
}
