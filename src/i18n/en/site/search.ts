/** The search on every page. */
export const siteSearchTexts = {
  title: 'Search',
  field: 'Search questions, chapters, and commands',
  placeholder: 'Type a question, term, or command…',
  results: (count: number) => (count === 1 ? '1 result' : `${count} results`),
  none: 'No results. Try a single word, such as “leader”.',
  all: 'All questions',
  kinds: {
    term: 'Glossary',
    question: 'Question',
    bug: 'Real-world bug',
    section: 'Article',
    part: 'Tour',
    chapter: 'Chapter',
    scenario: 'Scenario',
    rule: 'Rule',
    summary: 'Summary',
    story: 'Watch it break',
    challenge: 'Predict',
    puzzle: 'Break it yourself',
    code: 'Code it',
    level: 'Be a server',
    experiment: 'Experiment',
    page: 'Page',
    command: 'Command',
  },
  /** Extra search keywords for parts, chapters, scenarios, and experiments. */
  parts: {
    'tour/ready': 'write path, life of a write',
    'tour/raft': 'leader election, election, how a leader is chosen, terms and roles',
    'tour/what-if': 'split votes, tie, leader failure',
    'tour/five': 'network partitions, split brain',
    'tour/kept': 'majorities, odd number of servers',
    'tour-2/append': 'log consistency, consistency check',
    'tour-2/on-majority': 'Figure 8',
    'tour-3/no-answer': 'client never gets a reply, client sends the write again, resend a request, retry',
    'tour-3/timeouts': 'election timeouts',
    'tour-3/grows': 'log is too big, disk is full, running out of disk space',
    'tour-3/swap': 'add a machine to the cluster, take a server out of the cluster',
  },
  chapters: {
    'two-phase-commit': '2PC, 3PC, three-phase commit',
    zab: 'ZAB, ZooKeeper, epoch, zxid',
    'viewstamped-replication': 'VR, VSR, view change, view-number, op-number, commit-number',
    'election-restriction':
      'can a follower with a longer log lose, longest log wins the election, up-to-date log, who can become leader, which candidate wins, compare the logs of candidates, eligible',
    'staying-calm': 'flapping, jitter, unstable network, needless elections',
    'slow-disks': 'disk contention, noisy neighbor, noisy neighbour',
    'same-trouble': 'ZAB vs Raft, Raft vs ZAB',
    members:
      'adding and removing servers, scale out, scale in, resize the cluster, single-server change, one at a time, bug in single-server changes',
    'lost-quorum': 'outage, Vault, Nomad, k3s, control plane down',
    snapshots: 'log grows without end, trim the log, checkpoint',
    'many-groups': 'sharding, shards, regions, ranges, horizontal scaling',
  },
  scenarios: {
    priorities:
      'preferred leader, favorite leader, favourite leader, weight, pin the leader, leader placement, leader affinity',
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
  /** Extra search keywords for the lines of "Raft on one page". */
  lines: {
    'current-term': 'currentTerm not persisted, term lost on restart',
    'voted-for': 'votedFor not persisted, vote lost on restart',
    'on-disk': 'persistent state, stable storage, fsync',
  },
  /** Search entries for pages that aren't otherwise indexed, keyed by URL fragment. */
  exercises: {
    story: 'see it break, failure stories',
    challenge: 'challenges, predict, then watch',
    level: 'levels',
    puzzle: 'puzzles',
  } as Readonly<Record<string, string>>,
  pages: {
    'story=tour': {
      title: 'Raft in 15 minutes',
      text: 'The first tour: a step-by-step introduction to consensus, elections, replication, and partitions.',
      also: 'tour, consensus, tutorial, intro, beginner, basics, getting started, start here, how does raft work',
    },
    'story=tour-2': {
      title: 'Why Raft is safe',
      text: 'The second tour: Log Matching, log repair, the election restriction, Figure 8, Leader Completeness, and persistence.',
      also: 'second tour, tour 2, safety, why is raft safe, why is raft correct, go deeper',
    },
    'story=tour-3': {
      title: 'Raft in practice',
      text: 'The third tour: retries, reads, election timeouts, snapshots, and joint consensus.',
      also: 'third tour, tour 3, raft in practice, rest of the paper',
    },
    'story=cluster-size': {
      title: 'Running a cluster',
      text: 'The chapters for operators, starting with how many servers to run.',
      also: 'operators, operations, ops, SRE',
    },
    summary: {
      title: 'Raft on one page',
      text: 'A printable review sheet with the paper’s Figure 2 in plain English, the safety properties, and a glossary.',
      also: 'summary, cheat sheet, revision, revise, review, exam, figure 2, fig 2, all rules, overview',
    },
    'summary=pseudocode': {
      title: 'Pseudocode',
      text: 'The whole algorithm, with a reason for each subtle line. You can print it or copy it as text.',
      also: 'pseudo code, pseudo-code, listing',
    },
    algorithm: {
      title: 'The algorithm, line by line',
      text: 'Watch Raft’s pseudocode run in the sandbox, and switch lines off to see what breaks.',
      also: 'step through, debugger, run the pseudocode',
    },
    'summary=glossary': {
      title: 'Glossary',
      text: 'Short definitions of Raft’s terminology.',
      also: 'vocabulary, definitions, terminology',
    },
    'summary=own': {
      title: 'Writing your own Raft?',
      text: 'Bugs from real libraries, coding exercises, and a debugger for your lab assignment.',
      also: 'implement Raft, implementation, common bugs, common mistakes, pitfalls, real bugs',
    },
    'quiz=core': {
      title: 'Test yourself',
      text: 'Ten questions on the core algorithm, scored by topic.',
      also: 'exam, mock exam, self-test, test, quiz, revision, am I ready',
    },
    play: {
      title: 'Sandbox',
      text: 'Crash servers, partition the network, and rewind time.',
      also: 'play, free play, simulator',
    },
    practice: {
      title: 'Practice',
      text: 'Redo your mistakes, test yourself, or find the exercises for one of Raft’s rules.',
      also: 'practise, my mistakes, wrong answers, missed questions, review, spaced repetition, game, games, break it',
    },
    learn: {
      title: 'Course and progress',
      text: 'All the parts of the course, which ones you’ve read, and a backup of your work.',
      also: 'contents, my progress, progress, continue, go on, backup, back up my progress, export my progress',
    },
    teach: {
      title: 'Teach Raft',
      text: 'Lectures, printable handouts, worksheets, quizzes, and syllabi.',
      also: 'handout, handouts, print, slides, exercises, worksheet, teaching, instructor, lecturer, class',
    },
    scenarios: {
      title: 'My scenarios',
      text: 'The scenarios that you’ve saved in this browser, and examples to start from.',
      also: 'saved scenarios, my figures, my lessons, new scenario',
    },
    example: {
      title: 'Editor',
      text: 'Act out and caption a scenario, or enter a table of logs to see who can win and which entries are safe.',
      also: 'is this log configuration possible, log table, exercise, exam, scenario, your own example, type logs, whiteboard, .raft',
    },
    'practice&kind=code': {
      title: 'Write a rule of Raft',
      text: 'Implement one of Raft’s functions and test it on a thousand simulated clusters.',
      also: 'write code, program, exercise, editor, javascript, implement, grantVote',
    },
    'write=own': {
      title: 'Write your own protocol',
      text: 'Write a few functions and a safety property, then test them on a thousand clusters.',
      also: 'own protocol, consensus, code, program, editor, javascript, invent, design, model checking, invariant',
    },
    embed: {
      title: 'Embed a cluster',
      text: 'Add a live cluster to a blog post, wiki, or slide deck.',
      also: 'embed, iframe, widget, blog, website',
    },
  },
};
