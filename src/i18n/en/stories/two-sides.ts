export const chapterCaptions = {
  tryIt: 'Crash servers one by one. When does the leader stop committing new writes?',
  words: { tea: 'tea', bread: 'bread', plums: 'plums', milk: 'milk' },
  parts: { majority: 'More than half', cut: 'Partition or crash?', sides: 'Two sides', stop: 'No majority' },
  steps: {
    asking: {
      say: 'There’s no leader yet, so the servers hold an election. {actor} asks the others for their votes.',
      ask: 'Ask how many of these servers have to agree.',
    },
    elected: {
      say: '{leader} has {votes} of the {all} votes. That’s more than half, a majority, so it becomes the leader.',
    },
    kept: {
      say: 'A write needs a majority too. “tea” has been acknowledged by {copies} of the {all} servers, so it’s committed.',
    },
    apart: {
      say: 'Now the network splits, and {many} stop hearing from {leader}. They can’t tell whether it has crashed or is just unreachable.',
      ask: 'Ask how a server could tell whether the leader has crashed or is unreachable. It can’t.',
    },
    'both-lead': {
      say: 'They elect {leader}, while {old} is alive and still acting as the leader on the other side. Is it dangerous to have two leaders?',
    },
    'one-vote': {
      say: 'Each election starts a new term. Majorities always share a server (here, {both}), and it votes once per term, so a term has at most one leader.',
      predict: {
        question: 'A client sends a write to the old leader. Can the leader commit it?',
        options: ['Yes', 'No'],
        right: 1,
      },
    },
    bread: {
      say: 'A client sends “bread” to {old}, and {other} stores it too. But {copies} out of {all} isn’t a majority, so {old} can’t commit it.',
      ask: 'Have the class look for two majorities that don’t overlap. There are none.',
    },
    plums: {
      say: 'Another client sends “plums” to {leader}. It reaches {copies} of the {all} servers, so it commits. Only one side can have a majority.',
    },
    neither: {
      say: '{dead} crashes as well. Now neither side has more than half of the servers.',
      ask: 'Ask which is worse, no answer or a wrong one. Raft always chooses to wait.',
    },
    silent: { say: 'A client sends “milk” to {leader} and gets no reply. No answer is better than a wrong one.' },
    milk: {
      say: '{back} restarts with its disk intact and stores “milk” too. That makes {copies} of {all}, so {leader} can commit it.',
      predict: {
        question: 'Would one more server let the cluster survive one more crash?',
        options: ['Yes', 'No'],
        right: 1,
      },
    },
    odds: {
      say: 'A cluster of {all} can lose {down} servers. With {more}, a majority is {larger}, so it can’t lose any more. That’s why clusters usually have an odd size.',
    },
    meet: {
      say: 'Eventually the network heals, and both {one} and {other} claim to be the leader. Which one is right?',
    },
  },
};
