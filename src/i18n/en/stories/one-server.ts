export const chapterCaptions = {
  tryIt: 'Crash the leader and wait. Does anybody still know the last word?',
  words: { tea: 'tea', bread: 'bread', plums: 'plums', milk: 'milk' },
  parts: { one: 'One server', three: 'Three servers', leader: 'One in charge', list: 'One list' },
  steps: {
    one: {
      say: 'One server remembers one word: tea.',
      next: 'Crash it',
      ask: 'Ask who keeps something important on a single machine.',
    },
    lost: {
      say: 'It is down. Until it comes back, if it ever does, nobody can get at the tea.',
      next: 'Give it company',
    },
    three: {
      say: 'Now {all} servers remember the tea. Does it matter if one of them crashes?',
      next: 'Crash one',
      ask: 'Ask how many copies are enough. Do not answer yet.',
    },
    still: { say: '{dead} is down, and nothing is lost: {rest} still know it.' },
    charge: {
      say: '{dead} is back. But what if people send different words? Somebody has to decide: {leader} is the leader, and the others follow.',
      ask: 'Ask why one server should decide. Somebody has to say what comes first.',
    },
    noted: {
      say: 'Somebody sends “bread”. {leader} writes it down, but promises nothing yet: if it crashed now, the others would go on without the bread.',
    },
    copies: { say: 'So first {leader} sends the bread to {others}.' },
    promise: {
      say: 'One has answered: it is written down. Now no single crash can lose the bread, and {leader} says: done.',
    },
    list: {
      say: 'Each server keeps everything in a list, its log: first tea, then bread.',
      predict: {
        question: 'Plums are sent first, but milk reaches the leader first. What comes first in the log?',
        options: ['The milk', 'The plums'],
        right: 0,
      },
    },
    race: {
      say: 'Plums were sent first, but the milk reaches {leader} first. Its log decides: milk, then plums.',
      ask: 'Ask: the plums were sent first, so is the log wrong? No. The log’s order is the only one there is.',
    },
    plums: { say: 'Every server carries out the same list in the same order, so all end with the same word: plums.' },
    enough: {
      say: 'But {leader} said “done” when only one other server had answered. Why is that enough? And what if {leader} itself crashes?',
    },
  },
};
