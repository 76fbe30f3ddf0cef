roster: roster.csv
key: class.key
timeZone: Europe/Berlin
late: { rate: 10%/day, max: 50%, freeDays: 2 }
dropLowest: { count: 1, of: [talk, quiz] }
letters: { A: 90, B: 80, C: 70, D: 60, F: 0 }
assignments:
  week-1: { labs: [06a-multiaddr], due: 2026-10-09, submissions: week-1, roster: week-1.csv, weight: 30 }
  week-2: { labs: [15-design], due: 2026-10-16, submissions: week-2, roster: week-2.csv, weight: 20 }
  talk: { grades: [talks-ben.csv, talks-cleo.csv], outOf: 20, weight: 10 }
  quiz: { grades: quiz.csv, outOf: 10, weight: 10 }
  exam-1: { exam: [06a-multiaddr], answers: exam.csv, weight: 30, released: true }
