export const chapterCaptions = {
  tryIt:
    'One of the three servers is dead. Under “Members”, remove it first, and only then add S4. Does the cluster survive another crash now?',
  parts: {
    add: 'Add first',
    remove: 'Remove first',
    leave: 'Leaving gracefully',
  },
  steps: {
    dead: {
      say: '{dead} has failed permanently. The cluster still works with {need} of its {count} members. Should you remove the dead server first or add a new one first?',
      ask: 'Take a vote on adding first or removing first. Most people choose to add.',
    },
    added: {
      say: '{fresh} is added first. Now there are {count} members, including the dead {dead}, and a majority is {need}.',
    },
    fails: { say: 'Then {fresh} crashes too. That leaves {left} of {count}.' },
    stuck: {
      say: 'Without a majority, {leader} can’t commit anything. That’s why etcd, by default, won’t add a server while a member is down.',
    },
    removed: {
      say: 'Now let’s try the other order and remove {dead} first. That leaves {count} members, and a majority is {need}.',
      ask: 'Ask what has changed. Only the order has.',
    },
    joined: {
      say: 'Then {fresh} joins, making {count} members, and a majority is still {need}. Dead servers count until you remove them.',
    },
    'goes-on': {
      say: '{fresh} crashes again, but writes still commit, and x is {value}. So remove a dead server first. If the old server still works, add the new one first.',
    },
    leaves: {
      say: 'A server can also leave gracefully, with “consul leave” or Kafka’s “remove-controller”. {gone} has left, so a majority is now {need} of {count}.',
    },
    alone: {
      say: '{gone} has left too. {leader} is the only member, so it commits using just its own disk. Now x is {value}.',
    },
    last: { say: 'Now {last} stops too. Every server shut down gracefully, and none is running.' },
    strangers: {
      say: 'After a restart, no server can win. {one}’s configuration is {ones}, but {other}’s is {others}. A server should leave only if it isn’t coming back.',
      ask: 'Ask who has a majority here. Have the class count the members in each configuration.',
    },
  },
};
