export const chapterCaptions = {
  tryIt:
    'Under “Timing and loss”, make all timeouts almost equal, then crash the leader. How many terms pass without a winner?',
  parts: { tie: 'A tie', again: 'And another', settled: 'Settled' },
  steps: {
    crash: {
      say: 'The leader {dead} crashes. {left} servers are left, an even number. And a majority is still {majority} of {all}: crashed servers still count.',
    },
    both: {
      say: '{both} run out of patience at almost the same moment. Both start term {term}, and each votes for itself.',
    },
    crossing: {
      say: 'Their requests cross on the way. {a} will hear {forA} first, and {b} will hear {forB} first.',
      tryIt: 'Deliver one of these requests by hand, before the others. Does the tie go away?',
      ask: 'Ask who will win before the last request arrives. Nobody.',
    },
    given: {
      say: '{a} votes for {forA}, and {b} for {forB}: first come, first served. Now all votes of term {term} are gone.',
    },
    late: {
      say: '{late} asks {actor} as well, but {actor} has voted for {chosen}. Nobody takes a vote back.',
      predict: { question: 'Who leads this term?', options: ['Nobody', 'Whoever asked first'], right: 0 },
    },
    tie: {
      say: '{both} have {votes} votes each and need {majority}. {dead}’s vote will never come. Nobody wins term {term}. What now?',
    },
    wait: { say: 'They wait and try again. {both} each draw a new random time, so one of them should be first.' },
    again: {
      say: 'Bad luck: {actor} starts only {gap}\u00a0ms after {first}, before {first}’s request can reach it. Both are candidates again, in term {term}.',
    },
    'tie-again': {
      say: '{votes} votes each once more, and term {term} has no leader either. It costs time, and nothing else: every log is as it was.',
      tryIt: 'Let one more timer run out right now. Can it win against both?',
      ask: 'Ask how to avoid a third tie. Somebody will propose an order of servers; the authors tried that, too.',
    },
    first: {
      say: 'This time {actor} is first by {lead}\u00a0ms. That is about what a message needs to reach another server.',
      ask: 'Ask how much randomness is needed. The lab has the answer: a few milliseconds help a lot.',
    },
    votes: {
      say: '{candidate}’s request comes in time: {both} see the newer term, drop their own plans and vote for {candidate}.',
    },
    'too-late': {
      say: '{actor} becomes a candidate in term {actorTerm} as well, a moment too late: {voters} have given their votes away.',
    },
    wins: { say: '{leader} has {votes} of {all} votes and leads term {leaderTerm}.' },
    end: {
      say: '{actor} follows {leader}. Random timeouts don’t rule out ties, but they make another one unlikely. Now, what does a leader do all day?',
    },
  },
};
