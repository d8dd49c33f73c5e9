export const chapterCaptions = {
  tryIt: 'Crash the leader and wait. Does any server still have the latest word?',
  words: { tea: 'tea', bread: 'bread', plums: 'plums', milk: 'milk' },
  parts: { one: 'One server', three: 'Three servers', leader: 'One leader', list: 'One log' },
  steps: {
    one: {
      say: 'This server remembers a single word, “tea”.',
      next: 'Crash it',
      ask: 'Ask who keeps something important on a single machine.',
    },
    lost: {
      say: 'Now it’s down. Nobody can read the word until it comes back, if it ever does.',
      next: 'Add more servers',
    },
    three: {
      say: 'Now {all} servers store “tea”. Does it matter if one of them crashes?',
      next: 'Crash one',
      ask: 'Ask how many copies are enough, but don’t give the answer yet.',
    },
    still: { say: '{dead} is down, but nothing is lost because {rest} still have the word.' },
    charge: {
      say: '{dead} is back. But what if clients send different words? One server has to pick the order, so {leader} acts as the leader and the others follow.',
      ask: 'Ask why one server should decide. Something has to determine which write comes first.',
    },
    noted: {
      say: 'A client sends “bread”. {leader} stores it but doesn’t reply yet, because if it crashed now, the others would continue without that write.',
    },
    copies: { say: 'First, {leader} replicates “bread” to {others}.' },
    promise: {
      say: 'One follower has acknowledged it. Now no single crash can lose “bread”, so {leader} tells the client that the write succeeded.',
    },
    list: {
      say: 'Each server keeps its writes in an ordered list called the log. So far, it holds “tea” and then “bread”.',
      predict: {
        question: '“plums” is sent first, but “milk” reaches the leader first. Which comes first in the log?',
        options: ['“milk”', '“plums”'],
        right: 0,
      },
    },
    race: {
      say: '“plums” was sent first, but “milk” reaches {leader} first. The leader’s log sets the order, so “milk” comes before “plums”.',
      ask: 'Ask whether the log is wrong, since “plums” was sent first. It isn’t, because the log defines the order.',
    },
    plums: {
      say: 'Every server applies the same entries in the same order, so they all end up with the same word, “plums”.',
    },
    enough: {
      say: 'But {leader} reported success after only one follower had replied. Why is that enough? And what if {leader} itself crashes?',
    },
  },
};
