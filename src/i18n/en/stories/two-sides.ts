export const chapterCaptions = {
  tryIt: 'Crash servers one by one. After which crash can the leader no longer keep a new word?',
  words: { tea: 'tea', bread: 'bread', plums: 'plums', milk: 'milk' },
  parts: { majority: 'More than half', cut: 'Cut or crash?', sides: 'Two sides', stop: 'Nobody has enough' },
  steps: {
    asking: {
      say: 'Nobody is in charge yet. Who decides? All of them: {actor} asks the others for their votes.',
      ask: 'Ask for a number: how many of these servers must agree?',
    },
    elected: { say: '{votes} of {all} have said yes. That is more than half, a majority: {leader} is the leader.' },
    kept: {
      say: 'A word needs a majority as well: {copies} of {all} servers have confirmed the tea, so it is safe.',
    },
    apart: {
      say: 'Now a cable breaks. {many} no longer hear {leader}. Has it crashed, or is it only out of reach? They cannot tell.',
      ask: 'Ask: how could a server find out whether the leader has crashed or is out of reach? It can’t.',
    },
    'both-lead': {
      say: 'So they elect {leader}, while {old}, alive and well, leads the other side. Two leaders: is that dangerous?',
    },
    'one-vote': {
      say: 'Each election begins a new term. Majorities always share a server, here {both}, and it has one vote per term. So a term has at most one leader.',
      predict: {
        question: 'Somebody sends a word to the old leader. Can it promise to keep it?',
        options: ['Yes', 'No'],
        right: 1,
      },
    },
    bread: {
      say: 'Somebody sends “bread” to {old}. {other} writes it down, too. But {copies} of {all} is no majority: {old} cannot promise it.',
      ask: 'Let the audience look for two majorities that don’t overlap. There are none.',
    },
    plums: {
      say: 'Somebody else sends “plums” to {leader}. {copies} of {all} have written that down: safe. Only one side can have a majority.',
    },
    neither: {
      say: '{dead} crashes as well. Now neither side has more than half of the servers.',
      ask: 'Ask what is worse: no answer, or a wrong one? Raft always chooses to wait.',
    },
    silent: { say: 'Somebody sends “milk” to {leader} and gets no confirmation. Better no answer than a wrong one.' },
    milk: {
      say: '{back} is back, with everything on its disk. It stores the milk, too: {copies} of {all}. {leader} can promise it.',
      predict: { question: 'With one more server, could the cluster lose one more?', options: ['Yes', 'No'], right: 1 },
    },
    odds: {
      say: '{all} servers can lose {down}. With {more}, a majority is {larger}, so they can lose no more. That is why odd numbers are usual.',
    },
    meet: {
      say: 'Some day the cable is repaired. Then {one} and {other} meet, and both say: I am the leader. Who is right?',
    },
  },
};
