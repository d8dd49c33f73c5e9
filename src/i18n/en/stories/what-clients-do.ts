export const chapterCaptions = {
  tryIt:
    'The answer to the first “x++” is lost. Write it again, then go back and write “x:0->1” instead. What is x each time?',
  parts: {
    again: 'Paid twice',
    number: 'Numbers',
    condition: 'A condition',
  },
  steps: {
    lost: {
      say: 'A customer pays: add one to x. That is committed, and x is {value}. But the answer gets lost.',
      ask: 'Ask: was the payment made? The audience sees it, the customer doesn’t.',
    },
    each: {
      say: 'All {all} servers have added one, each to its own copy: x is {value} everywhere. The card is charged once, not {all} times.',
    },
    unknown: {
      say: 'The client gives up. Has it paid? It can’t know. A timeout in etcd and a lost connection in ZooKeeper both mean: perhaps.',
    },
    twice: {
      say: 'So the customer presses the button again. To Raft this is a new command, and now x is {value}: paid twice!',
    },
    numbered: {
      say: 'Better: number the commands. Client {client} crashed, came back, and asked again under the same number. The log now has {times} of them.',
      ask: 'Ask who has to remember the numbers, and for how long.',
    },
    once: {
      say: 'Still, x is {value}: the servers know this number. Kafka’s producers do the same. But once a session has ended, its numbers are forgotten.',
    },
    if: {
      say: 'Or set a condition: “pay only if nothing has been paid”. Again the answer gets lost, and the client doesn’t know.',
      ask: 'Ask for commands that are safe to repeat, and for some that are not.',
    },
    refused: {
      say: 'It asks again, and hears that there is a payment already: x is {value}. etcd has transactions for this, ZooKeeper has versions.',
    },
    outside: {
      say: '{servers} can cope with a repeated command. A bank can’t: let only one server call it, with a number that the bank recognises.',
    },
  },
};
