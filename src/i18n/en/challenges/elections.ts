export const challengeTexts = {
  'first-candidate': {
    ask: { ask: 'The leader, {leader}, has just crashed. The others’ timers are running.' },
    parts: { first: 'Who becomes a candidate first', wins: 'Does it win that election' },
    why: {
      wins: '{first}’s timer ran out first, and its log is as good as anybody’s. A majority had voted for it before anybody else’s timer ran out.',
      behind:
        '{first} was the first candidate, but its log lacks an entry that the others have, so they refused. {winner} won term {newTerm}.',
    },
    change: { ask: 'Let {second}’s timer run out first' },
  },
  'near-tie': {
    ask: {
      ask: '{leader} has crashed. The timers of {both} run out only {gap}\u00a0ms apart, less than a message takes.',
    },
    parts: { term: 'Which term gets the next leader' },
    why: {
      won: 'Both became candidates, but {winner}’s requests reached enough servers first. It got {votes} votes, and {majority} are enough.',
      split:
        'The vote was split, and {winner} won term {newTerm}. {both} got two votes each, and needed {majority}. New random timeouts settled it.',
    },
    change: { ask: 'Let {second}’s timer run out right now' },
  },
  'short-log': {
    ask: { ask: '{leader} has crashed. {stale} missed entry {entry}, and times out first.' },
    parts: { votes: 'How many votes does {stale} get, with its own', leader: 'Who leads in the end' },
    why: {
      refused:
        'Servers that have entry {entry} refuse a shorter log. {stale} got {votes} of the {majority} votes it needed, and {winner} won term {newTerm}.',
      minority:
        'Entry {entry} was on {holders} of {all} servers, which is no majority. So nobody had been promised it, and {stale} may win without it.',
    },
    change: { ask: 'Let {holder}, which has the entry, time out first' },
  },
  'long-log': {
    ask: { ask: '{leader} has crashed, and the logs differ. {candidate} times out first.' },
    parts: { votes: 'How many votes does {candidate} get, with its own', wins: 'Does it win that election' },
    why: {
      longer:
        '{candidate}’s log is long, but ends in an earlier term than {rival}’s. Voters compare last terms first. Length counts only when the last terms are equal.',
      later:
        '{candidate}’s log is shorter than {rival}’s, but ends in a later term. Voters compare last terms first, so even {rival} votes for it.',
    },
    change: { ask: 'Let {rival} time out first' },
  },
  'forgotten-vote': {
    ask: {
      off: 'A rule is off: votes are not saved. {forget} voted for {leader} and restarted. Now {second} runs in the same term.',
      on: '{forget} voted for {leader} and restarted. Now {second} runs in the same term.',
    },
    parts: { votes: 'How many votes does {second} get, with its own', leaders: 'How many servers win term {term}' },
    why: {
      two: '{forget} had forgotten the first vote and voted again. With {votes} votes, {second} is a second leader of term {term}. That must never happen.',
      enough:
        '{forget} voted twice in one term. {second} got {votes} votes and needed {majority}, so there is still one leader. That was luck, not Raft.',
      kept: '{forget} found the vote on disk, and gave no second one. {second} got {votes} votes and needed {majority}: one term, one leader.',
    },
    change: { off: 'The same with votes kept on disk', on: 'The same with votes forgotten' },
  },
};
