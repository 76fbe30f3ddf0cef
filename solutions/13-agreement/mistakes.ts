import type { Mistake } from '@peerlab/engine/judging'

const quorumCheck = 'return matching.length >= this.#size.quorum'
const firstVoteWins = 'if (!votes.has(from)) votes.set(from, request)'

export const mistakes: readonly Mistake[] = [
  {
    name: 'takes-a-majority',
    changes: [['Math.ceil((replicas + faults + 1) / 2)', 'Math.floor(replicas / 2) + 1']],
    task: 'quorum',
    says: /your results equal a simple majority/,
  },
  {
    name: 'counts-three-replicas-for-one-liar',
    changes: [['Math.floor((replicas - 1) / 3)', 'Math.floor(replicas / 3)']],
    task: 'quorum',
    says: /faults: 0, quorum: 2/,
  },
  {
    name: 'always-wants-two-thirds',
    changes: [['Math.ceil((replicas + faults + 1) / 2)', '2 * faults + 1']],
    task: 'quorum',
    says: /quorum: 2 /,
  },
  {
    name: 'believes-the-last-proposal',
    changes: [[firstVoteWins, 'votes.set(from, request)']],
    task: 'vote',
    says: /the leader's first proposal for sequence 1[^]*must not overwrite the first/,
  },
  {
    name: 'follows-anybody',
    changes: [['?.get(this.#views.leader)', '?.values().next().value']],
    task: 'vote',
    says: /it voted for node 1's/,
  },
  {
    name: 'forgets-that-the-leader-votes',
    changes: [["this.#recordVote(from, { type: 'prepare', view, sequence, request })", '']],
    task: 'prepare',
    says: /as if the leader's proposal didn't count/,
  },
  {
    name: 'counts-votes-for-anything',
    changes: [[quorumCheck, 'return votes.length >= this.#size.quorum || request === ""']],
    task: 'prepare',
    says: /by counting messages for other requests/,
  },
  {
    name: 'wants-one-vote-too-many',
    changes: [[quorumCheck, quorumCheck.replace('>=', '>')]],
    task: 'prepare',
    says: /at least 4 votes in both phases/,
  },
  {
    name: 'counts-messages',
    changes: [[firstVoteWins, 'votes.set(votes.has(from) ? ((votes.size + 1e6) as Address) : from, request)']],
    task: 'prepare',
    says: /by counting repeats from one replica/,
  },
  {
    name: 'lets-replicas-change-their-vote',
    changes: [[firstVoteWins, "if (type !== 'pre-prepare' || !votes.has(from)) votes.set(from, request)"]],
    task: 'prepare',
    says: /wait for 5 matching prepare votes\n.*only 4/,
  },
  {
    name: 'takes-a-prepare-for-a-commit',
    changes: [
      ['return `${type}/${view}/${sequence}`', "return `${type === 'commit' ? 'prepare' : type}/${view}/${sequence}`"],
    ],
    task: 'commit',
    says: /should wait for \d matching commit votes/,
  },
  {
    name: 'never-loses-patience',
    changes: [["else this.#host.setTimer('patience', this.#options.timeout)", '']],
    task: 'leader',
    says: /should suspect the leader after waiting/,
  },
  {
    name: 'suspects-a-leader-with-nothing-to-do',
    changes: [["if (this.#pending.size === 0) this.#host.cancelTimer('patience')\n    else this", 'this']],
    task: 'leader',
    says: /cancel its timer once no request is pending/,
  },
  {
    name: 'believes-one-replica',
    changes: [['length > this.#size.faults', 'length > 0']],
    task: 'catch-up',
    says: /wait for 3 matching reports.*\n.*with only 1/,
  },
  {
    name: 'believes-whoever-repeats-it',
    changes: [['if (!reports.has(from)) reports.set(from, request)', 'reports.set(reports.size as Address, request)']],
    task: 'catch-up',
    says: /wait for 3 matching reports.*\n.*repeats from one replica/,
  },
  {
    name: 'asks-for-a-quorum-to-catch-up',
    changes: [['length > this.#size.faults', 'length >= this.#size.quorum']],
    task: 'catch-up',
    says: /execute sequence 1 after 3 .* or more matching reports/,
  },
  {
    name: 'forgets-its-votes',
    changes: [["this.#host.storage.set('accepted', this.#accepted)", '']],
    task: 'restart',
    says: /voted again after restarting.*\["log", "prepared"\]/,
  },
  {
    name: 'forgets-what-it-has-prepared',
    changes: [["this.#host.storage.set('prepared', this.#prepared)", '']],
    task: 'restart',
    says: /should still list sequence 1 as prepared/,
  },
  {
    name: 'forgets-its-log',
    changes: [["this.#host.storage.set('log', this.#log)", '']],
    task: 'restart',
    says: /should resume at sequence 3/,
  },
  {
    name: 'loses-patience-once',
    changes: [
      ["else this.#host.setTimer('patience'", "else if (!this.#isWatching) this.#host.setTimer('patience'"],
      ['  onTimer(): void {\n    this.#resetTimer()\n', '  onTimer(): void {\n    this.#isWatching = true\n'],
      ['  #sequence = 1\n', '  #sequence = 1\n  #isWatching = false\n'],
    ],
    task: 'leader',
    says: /should time out again/,
  },
  {
    name: 'expects-one-liar',
    changes: [['length > this.#size.faults', 'length > 1']],
    task: 'catch-up',
    says: /executed sequence 1 with only 2/,
  },
  {
    name: 'stores-what-it-prepared-last',
    changes: [["set('prepared', this.#prepared)", "set('prepared', this.#prepared.slice(-1))"]],
    task: 'restart',
    says: /should still list sequence 1 as prepared/,
  },
  {
    name: 'keeps-only-512-ballots',
    changes: [
      [
        'this.#votes.set(key, votes)',
        'this.#votes.set(key, votes)\n    if (this.#votes.size > 512) this.#votes.delete(this.#votes.keys().next().value!)',
      ],
    ],
    task: 'vote',
    says: /This test uses old votes/,
  },
  {
    name: 'looks-only-128-decisions-ahead',
    changes: [
      [
        'this.#decisionReports.set(sequence, reports)',
        'if (sequence < this.#sequence + 128) this.#decisionReports.set(sequence, reports)',
      ],
    ],
    task: 'catch-up',
    says: /should execute sequence 129/,
  },
  {
    name: 'overwrites-a-vote-for-an-empty-request',
    changes: [['!votes.has(from)', '!votes.get(from)']],
    task: 'vote',
    says: /voted for a later one[^]*the empty string/,
  },
  {
    name: 'persists-only-500-log-entries',
    changes: [["set('log', this.#log)", "set('log', this.#log.slice(-500))"]],
    task: 'restart',
    says: /replied with sequence 500/,
  },
  {
    name: 'requires-exactly-a-quorum',
    changes: [['>= this.#size.quorum', '=== this.#size.quorum']],
    task: 'prepare',
    says: /should send a commit[^]*already past 3, at 4/,
  },
  {
    name: 'requires-an-exact-number-of-decisions',
    changes: [['> this.#size.faults', '=== this.#size.faults + 1']],
    task: 'catch-up',
    says: /already past 2, at 3/,
  },
]
