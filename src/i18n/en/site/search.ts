/** The search on every page. */
export const siteSearchTexts = {
  title: 'Search',
  field: 'Search questions, chapters and commands',
  placeholder: 'A question, a word, a command…',
  results: (count: number) => (count === 1 ? '1 result' : `${count} results`),
  none: 'Nothing found. Try a single word, such as “leader”.',
  all: 'All questions',
  kinds: {
    term: 'Word',
    question: 'Question',
    part: 'Part',
    chapter: 'Chapter',
    scenario: 'Scenario',
    rule: 'Rule',
    summary: 'One page',
    challenge: 'Challenge',
    experiment: 'Lab',
    page: 'Page',
    command: 'Command',
  },
  /** What else people type for parts, chapters, scenarios and experiments. */
  parts: {
    'tour/raft': 'leader election, election, how a leader is chosen, terms and roles',
    'tour/what-if': 'split votes, tie, leader failure',
    'tour/five': 'network partitions, split brain',
    'tour/kept': 'majorities, odd number of servers',
    'tour-2/append': 'log consistency, consistency check',
    'tour-3/timeouts': 'election timeouts',
  },
  chapters: {
    'two-phase-commit': '2PC, 3PC, three-phase commit',
    zab: 'ZAB, ZooKeeper, epoch, zxid',
    'viewstamped-replication': 'VR, VSR, view change, view-number, op-number, commit-number',
    'election-restriction':
      'can a follower with a longer log lose, longest log wins the election, up-to-date log, who can become leader, which candidate wins, compare the logs of candidates, eligible',
    'staying-calm': 'flapping, jitter, unstable network, needless elections',
    'slow-disks': 'disk contention, noisy neighbour',
    'same-trouble': 'ZAB vs Raft, Raft vs ZAB',
    members:
      'adding and removing servers, scale out, scale in, resize the cluster, single-server change, one at a time, bug in single-server changes',
    'lost-quorum': 'outage, Vault, Nomad, k3s, control plane down',
    snapshots: 'log grows without end, trim the log, checkpoint',
    'many-groups': 'sharding, shards, regions, ranges, horizontal scaling',
    'log-replication': 'write path, life of a write',
  },
  scenarios: {
    priorities: 'preferred leader, favourite leader, weight, pin the leader, leader placement, leader affinity',
    repeats: 'duplicate packets, message arrives twice, retransmission',
    'lagging-follower': 'replication lag, catch up after downtime',
    'check-quorum': 'isolated leader steps down',
  },
  experiments: {
    'churn-loss': 'packet loss, dropped packets, lossy network, unreliable network, loss rate',
    'churn-latency': 'high latency, round trip time, rtt, ping',
    throughput: 'batching, pipelining, writes per second, qps, tps',
    availability: 'uptime, nines, probability of an outage',
  },
  /** What else people type for lines of "Raft on one page". */
  lines: {
    'current-term': 'currentTerm not persisted, term lost on restart',
    'voted-for': 'votedFor not persisted, vote lost on restart',
    'on-disk': 'persistent state, stable storage, fsync',
  },
  /** Pages without documents of their own, by their addresses. */
  pages: {
    'story=tour': {
      title: 'Raft in ten minutes',
      text: 'The tour: consensus, elections, replication and a partition, one short sentence at a time.',
      also: 'tour, consensus, tutorial, intro, beginner, basics, getting started, start here, how does raft work',
    },
    'story=tour-2': {
      title: 'Why nothing is lost',
      text: 'The second tour: Log Matching, repair, the election restriction, Figure 8, Leader Completeness, the disk.',
      also: 'second tour, tour 2, safety, why is raft safe, why is raft correct, go deeper',
    },
    'story=tour-3': {
      title: 'Raft at work',
      text: 'The third tour: retries, reads, election timeouts, snapshots and joint consensus.',
      also: 'third tour, tour 3, raft in practice, rest of the paper',
    },
    summary: {
      title: 'Raft on one page',
      text: 'The paper’s Figure 2 in plain words, with properties and glossary, to revise from and to print.',
      also: 'summary, cheat sheet, revision, revise, review, exam, figure 2, fig 2, all rules, overview',
    },
    'summary=glossary': {
      title: 'Glossary',
      text: 'The words of Raft, each in a sentence.',
      also: 'vocabulary, definitions, terminology',
    },
    'summary=own': {
      title: 'Writing your own Raft?',
      text: 'Bugs that real libraries had, rules to program, and a debugger for your lab.',
      also: 'implement Raft, implementation, common bugs, common mistakes, pitfalls, real bugs',
    },
    'quiz=core': {
      title: 'Test yourself',
      text: 'Ten mixed questions on the core, with a score by topic.',
      also: 'exam, mock exam, self-test, test, quiz, revision, am I ready',
    },
    practise: {
      title: 'Practise',
      text: 'Five minutes of the rules that you have read, your mistakes first.',
      also: 'practice, my mistakes, wrong answers, missed turns, review, spaced repetition',
    },
    learn: {
      title: 'Contents and progress',
      text: 'The parts of the book, and which of them you have read.',
      also: 'my progress, progress, continue, go on',
    },
    teach: {
      title: 'Teach with it',
      text: 'Lectures, handouts to print, exercise sheets, quizzes and courses.',
      also: 'handout, handouts, print, slides, exercises, worksheet, quiz, teaching, lecturer, class',
    },
    example: {
      title: 'Your own example',
      text: 'Type a table of logs. Can it happen, who can win, which entries are safe?',
      also: 'is this log configuration possible, log table, exercise, exam, scenario, type logs, whiteboard, .raft',
    },
    games: {
      title: 'Play',
      text: 'Free play, the puzzles, and your own example.',
      also: 'puzzles, puzzle, game, games, break it, free play, sandbox, simulator',
    },
    write: {
      title: 'Write a rule of Raft',
      text: 'Write a function of a server, and let a thousand clusters find your mistake.',
      also: 'code, program, exercise, editor, javascript, implement, grantVote',
    },
    'write=own': {
      title: 'Write your own protocol',
      text: 'A few functions and a promise, and a thousand clusters that test them.',
      also: 'own protocol, consensus, code, program, editor, javascript, invent, design, model checking, invariant',
    },
    embed: {
      title: 'Embed a cluster',
      text: 'Put a live cluster into a blog post, a wiki or slides.',
      also: 'embed, iframe, widget, blog, website',
    },
  },
};
