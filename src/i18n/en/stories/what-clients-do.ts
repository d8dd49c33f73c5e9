export const chapterCaptions = {
  tryIt:
    'The reply to the first “x++” is lost. Write it again, then go back and write “x:0->1” instead. What is x each time?',
  parts: {
    again: 'Paid twice',
    number: 'Serial numbers',
    condition: 'A conditional write',
  },
  steps: {
    lost: {
      say: 'A customer makes a payment, which adds one to x. The write commits and x is {value}, but the reply is lost.',
      ask: 'Ask whether the payment went through. The class can see that it did, but the customer can’t.',
    },
    each: {
      say: 'Each of the {all} servers increments its own copy, so x is {value} everywhere. The card is charged once, not {all} times.',
    },
    unknown: {
      say: 'The client gives up without knowing whether it paid. A timeout in etcd or a lost connection in ZooKeeper means that the outcome is unknown.',
    },
    twice: {
      say: 'The customer presses the button again. Raft sees a new command, so now x is {value} and the customer has paid twice.',
    },
    numbered: {
      say: 'The fix is to number each command. Client {client} crashed, restarted, and retried with the same serial number. The log now has {times} copies.',
      ask: 'Ask who has to remember the numbers, and for how long.',
    },
    once: {
      say: 'x is still {value}, because the servers recognize the serial number. Kafka’s producers work the same way. But when a session expires, its numbers are forgotten.',
    },
    if: {
      say: 'Another option is a conditional write, such as “pay only if nothing has been paid”. Again, the reply is lost, so the client doesn’t know the outcome.',
      ask: 'Ask for examples of commands that are safe to repeat and commands that aren’t.',
    },
    refused: {
      say: 'It retries and learns that there’s already a payment, so x stays {value}. etcd uses transactions for this, and ZooKeeper uses version numbers.',
    },
    outside: {
      say: '{servers} can handle a repeated command, but an outside bank can’t. Have just one server call the bank, with an ID that lets it detect duplicates.',
    },
  },
};
