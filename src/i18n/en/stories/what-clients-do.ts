export const chapterCaptions = {
  tryIt:
    'The reply to the first “x++” is lost. Write it again, then go back and write “x:0->1” instead. What is x each time?',
  words: { '∅': '0' },
  parts: {
    again: 'Paid twice',
    number: 'Serial numbers',
    condition: 'A conditional write',
  },
  steps: {
    lost: {
      say: 'This is the leader of a cluster that counts a customer’s payments. The first payment commits, but the reply gets lost.',
      ask: 'Ask whether the payment went through. The class can see that it did, but the customer can’t.',
    },
    each: {
      say: 'Every server applies the payment to its own copy of the count. The customer has paid once, not once per server.',
    },
    unknown: {
      say: 'The client gives up without knowing whether it paid. A timeout in etcd or a lost connection in ZooKeeper means the outcome is unknown.',
    },
    twice: {
      say: 'So the customer presses the button again. To Raft, that’s a new command, and the customer has now paid twice.',
    },
    numbered: {
      say: 'One fix is to give each command a **serial number** and reuse that number for a retry.',
      ask: 'Ask who has to remember the numbers, and for how long.',
    },
    once: {
      say: 'The state machine has seen that number, so it skips the retry. Kafka handles a producer’s retries the same way.',
    },
    if: {
      say: 'Another fix is a **conditional write**, which sets the count to {after} only if it’s still {before}. It succeeds, but again the reply gets lost.',
      ask: 'Ask for examples of commands that are safe to repeat and commands that aren’t.',
    },
    refused: {
      say: 'The retry commits, but its condition fails, so nobody pays twice. If nobody else changes the count, the first try must have worked.',
    },
    outside: {
      say: 'All {all} servers applied the payment, so they mustn’t move real money. Have just one call the bank, with an ID that lets it spot repeats.',
    },
  },
};
