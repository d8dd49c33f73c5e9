import { formatDuration } from '../../format-numbers';
import { outageTexts } from '../sandbox/outages';

/** The labels around the article. Its text is in `src/content/article`. */
export const articleTexts = {
  pageTitle: 'Raft, explained: an illustrated guide to the Raft consensus algorithm',
  about:
    'How Raft elects a leader, replicates a log, and stays safe through crashes and partitions, with a simulation for every rule.',
  contents: 'Contents',
  inPaper: (section: string) => `In the paper: ${section}`,
  stepThrough: 'Step through it',
  puzzle: 'Break it yourself',
  exercise: 'Try the exercise',
  rule: 'The rule',
  note: 'For implementers',
  code: 'This rule in pseudocode',
  section: (number: number) => `Section ${number}`,
  position: 'Position in the animation',
  switchStates: ['Off', 'On'],
  switched: (rule: string, state: string) => `${rule}: ${state}`,
  notRaft: 'Not Raft',
  loadFailed: 'The simulation didn’t load. Check your connection and try again.',
  majorities: {
    entry: 'milk',
    noEntry: 'missing',
    voter: 'voter',
    inBoth: 'overlap',
    pick: (count: number) => `Pick ${count} more ${count === 1 ? 'server' : 'servers'} to make a majority.`,
    overlap: (servers: string) =>
      `That’s a majority, and it includes ${servers}. A candidate without “milk” can’t get all of these votes.`,
  },
  logs: {
    examples: { five: 'Five servers', figure7: 'Figure 7', figure8: 'Figure 8(c)' },
    index: 'index',
    run: (server: string) => `Make ${server} the candidate`,
    candidate: (votes: number, servers: number) => `This candidate gets ${votes} of ${servers} votes.`,
    canWin: 'can win',
    cannotWin: 'can’t win',
    voteOn: (candidate: string, vote: string) => `To ${candidate}: ${vote}`,
    votes: {
      laterTerm: '“No, my last term is higher.”',
      longer: '“No, my log is longer.”',
      earlierTerm: '“Yes, your last term is higher.”',
      shorter: '“Yes, your log is longer.”',
      same: '“Yes, our last entries match.”',
      empty: '“Yes, my log is empty.”',
    },
    checking: 'Checking which entries are safe…',
  },
  outages: outageTexts,
  outage: {
    gap: (length: number) => `unavailable for ${formatDuration(length)}`,
    term: (term: number) => `term ${term}`,
    above: 'the run above',
  },
  timeouts: {
    axis: 'Milliseconds since the last heartbeat',
    waiting: 'waiting',
    candidate: (votes: number) => `candidate, ${votes} ${votes === 1 ? 'vote' : 'votes'}`,
    votesFor: (server: string) => `votes for ${server}`,
    split: 'The timers ran out too close together, so nobody gets three votes.',
    won: 'One candidate reaches enough followers before their timers run out, and it wins.',
    replay: 'Replay this election',
    cluster: (number: number) => `Cluster ${number}`,
    range: (min: number, max: number) => `Election timeout: ${min === max ? `exactly ${min}` : `${min} to ${max}`} ms`,
    result: (splits: number, trials: number) => `${splits} of ${trials} elections ended in a split vote.`,
  },
};
