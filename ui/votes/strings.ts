/** The UI text of predictions, quizzes, and their results. */
export const strings = {
  votes: {
    answered: (answers: number, phones: number) => `${answers} of ${phones} have answered`,
    left: (seconds: number) => (seconds === 0 ? 'Time is up' : `${seconds} s left`),
    countdown: 'Close in 20 seconds',
    show: 'Show the votes',
    answers: (answers: number) =>
      answers === 0 ? 'No answers yet' : answers === 1 ? '1 answer' : `${answers} answers`,
    typeWord: 'Type a word or a short phrase on your phone',
    typeNumber: (unit = '') => `Type a number on your phone${unit === '' ? '' : ` (${unit})`}`,
    moreWords: (words: number) => `and ${words} more in the session report`,
    result: (value: string) => `Result: ${value}`,
    median: (answers: number, median: string) =>
      answers === 1 ? `1 answer: ${median}` : `${answers} answers, median ${median}`,
  },
  winners: {
    title: 'Most correct answers',
    none: 'No participant who entered a name has answered correctly yet',
    right: (right: number, asked: number) => `${right} of ${asked}`,
    show: 'Show the winners',
  },
  predict: {
    votesFor: (option: string) => `Number of raised hands for: ${option}`,
    hands: 'Raised hands',
    reveal: 'Show what happened',
    hide: 'Hide the result',
    happened: 'actual result',
    phones: 'Vote with your phone',
    choose: 'Click a letter to vote',
    raiseHand: 'Raise your hand to vote',
    legend: 'No phone? Raise your hand, and the presenter will count your vote',
    resultsHeading: 'You predicted',
    answerHeading: 'Answer:',
  },
  quiz: {
    from: (module: number, question: string) => `Module ${module}: ${question}`,
    progress: (question: number, questions: number) => `Question ${question} of ${questions}`,
    right: 'correct',
    yours: 'your choice',
    reveal: 'Show the answer',
    next: 'Next question',
    keys: (options: number) => `Press 1 to ${options} to choose`,
  },
}
