import type { CodeScore } from '../../../stage/protocol/lab-board.ts'

const people = (count: number): string => (count === 1 ? '1 person' : `${count} people`)
const are = (count: number): string => (count === 1 ? 'is' : 'are')
const have = (count: number): string => (count === 1 ? 'has' : 'have')

function describeScore({ passedInOrder, taskCount, isBroken }: CodeScore): string {
  if (isBroken) return `error in task ${passedInOrder + 1}`
  if (passedInOrder === taskCount) return 'passes every task'
  if (passedInOrder === 0) return 'fails task 1'
  return passedInOrder === 1 ? 'passes task 1' : `passes tasks 1–${passedInOrder}`
}

export const strings = {
  /** A lab's title starts with its topic, as in "Gossip: deliver a message to every node". */
  labName: (title: string) => (title.includes(':') ? `${title.split(':')[0]} lab` : title),
  minutesLeft: 'min left',
  timeUp: 'Time is up',
  projector: {
    total: (tasks: number) => `Together, you’ve passed ${tasks.toLocaleString('en')} ${tasks === 1 ? 'task' : 'tasks'}`,
    firstTask: 'Start with task 1',
    dots: 'Each dot is one of you.',
    stuck: 'Stuck? Press',
    ask: 'Ask for help',
    join: 'Join at',
    run: 'or run',
    qrCode: 'QR code for the lab in your browser',
    privacy: 'Your computer shares only task and rule IDs, without your name or code.',
    justPassed: (task: number) => `just passed task ${task}`,
    stop: (name: string, count: number) => `${name}: ${people(count)}`,
    shared: (count: number) => `${count} of you hit this failure`,
    findBug: 'Find the bug',
    fixed: (count: number) => `${count} fixed it`,
    fixedSoFar: (count: number) => (count === 0 ? 'Each fix will show here' : `${count} fixed it so far`),
    allFixed: 'Everyone fixed it',
    example: 'For example:',
    volunteerBug: 'Find the bug in a volunteer’s code',
    volunteerSolution: 'A volunteer’s solution',
    passes: 'This code passes every task.',
  },
  board: {
    title: 'Lab board',
    open: (lab: string, stuck: number) => `${lab} board: ${stuck} stuck`,
    back: '‹ Slides',
    shows: {
      slide: 'Projector shows the slide',
      progress: 'Projector shows progress',
      rule: 'Projector shows a bug',
      code: 'Projector shows code',
    },
    hide: 'Hide',
    showProgress: 'Show progress',
    backToProgress: 'Back to progress',
    backToSlide: 'Back to the slide',
    sameRule: (count: number) => `${count} people are stuck on the same rule`,
    stuckPeople: (count: number) => (count === 0 ? 'Nobody is stuck' : `${people(count)} ${are(count)} stuck`),
    of: (count: number) => `Of ${people(count)},`,
    state: (count: number, state: string) => `${count} ${are(count)} ${state}`,
    submitted: (count: number, others: number) =>
      `${count} ${have(count)} submitted${others === 0 ? '' : `, and ${others} online ${have(others)}n’t`}.`,
    definition:
      'People appear here once they ask for help, or once a rule has failed for two minutes despite edits, or for five without any.',
    unreachable: 'Couldn’t reach the server. Try again.',
  },
  groups: {
    people: 'People',
    why: 'Why',
    stuckFor: 'Stuck for',
    minutes: (minutes: number) => `${Math.floor(minutes)} min`,
    range: (min: number, median: number, max: number) => `median ${median} min, ${min} to ${max}`,
    more: (rules: number, count: number) => `${rules} more ${rules === 1 ? 'rule' : 'rules'}, ${people(count)}`,
    fewer: 'Show fewer',
    offer: 'Offer help',
    offered: 'Help offered',
  },
  rule: {
    title: 'The failing rule',
    searching: 'Running an example…',
    noExample: 'There’s no example run for this failure, so the projector shows only the text.',
    checker: 'Their browser couldn’t start the checks, so their code may be fine. Suggest a reload or another browser.',
    compile:
      'Code that doesn’t compile or load has no run to draw. You’ll see each error when its owner asks for help.',
    noFailure: 'There’s no failure to show. The help queue has their seats and questions.',
    question: 'Question for the room',
    edit: 'Edit',
    done: 'Done',
    show: 'Show this bug',
    showNote: 'Projects an example, without names or code. Their bugs may differ.',
    asked: 'They’ve already asked for help',
    offerNote: 'Privately invites them to ask for help',
    fixed: (fixed: number, count: number) => `On the projector. ${fixed} of ${count} fixed it.`,
    nobodyLeft: 'On the projector. Nobody is stuck on it anymore.',
    isShown: 'On the projector',
  },
  code: {
    sent: (count: number) => `${count} sent code`,
    sender: (name: string, number: number) => name || `Volunteer ${number}`,
    choice: (sender: string, score: CodeScore | undefined) => (score ? `${sender}: ${describeScore(score)}` : sender),
    title: (sender: string) => `Code from ${sender}`,
    checking: 'Checking the code…',
    passes: 'This code passes every task, so showing it gives away a solution.',
    show: 'Show this code',
    showNote: 'Projects the shaded lines, without a name. Click a line to move them.',
    dismiss: 'Dismiss',
  },
  help: {
    title: (count: number) => (count === 0 ? 'Nobody has asked for help' : `${count} asked for help`),
    waiting: (minutes: number) => (minutes === 0 ? 'just now' : `waiting ${minutes} min`),
    passed: (task: string) => `Passed “${task}” after asking`,
    helped: 'Helped',
    more: (count: number) => `${count} more`,
    fewer: 'Show fewer',
    allPassed: 'Passed every task',
  },
  timer: {
    less: '−5 min',
    more: '+5 min',
    restart: 'Restart',
    confirmRestart: (minutes: number) => `Restart the countdown at ${minutes} minutes?`,
  },
}
