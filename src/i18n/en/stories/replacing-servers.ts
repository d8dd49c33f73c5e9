export const chapterCaptions = {
  tryIt:
    'One of three is dead. Under “Members”, remove it first, and only then add S4. Does the cluster survive another crash now?',
  parts: {
    add: 'Add first',
    remove: 'Remove first',
    leave: 'Leaving politely',
  },
  steps: {
    dead: {
      say: '{dead} has died for good. {need} of {count} members are enough, so all is well. What now: remove it first, or add a new server first?',
      ask: 'Ask for a vote: add first, or remove first? Most people want to add.',
    },
    added: {
      say: '{fresh} is added first. Now there are {count} members, the dead {dead} included, and a majority is {need}.',
    },
    fails: { say: '{fresh} fails as well; a wrong address is enough. That leaves {left} of {count}.' },
    stuck: {
      say: 'Without a majority, {leader} can’t commit anything. That is why etcd, unless told otherwise, adds no server while a member is down.',
    },
    removed: {
      say: 'Now the other way round: {dead} is removed first. {count} members are left, and a majority is {need}.',
      ask: 'Ask what has changed. Only the order.',
    },
    joined: {
      say: 'Then {fresh} joins: {count} members, and a majority is still {need}. Dead servers count until you remove them.',
    },
    'goes-on': { say: '{fresh} fails again, and this time it does no harm: x is {value}. So remove first, then add.' },
    leaves: {
      say: 'Servers can leave politely, too: “consul leave”, or Kafka’s “remove-controller”. {gone} has left. {count} members need {need}.',
    },
    alone: { say: '{gone} has left as well. {leader} is alone, and commits on a single disk: x is {value}.' },
    last: { say: 'Now {last} stops. All of them were polite, and nobody is left.' },
    strangers: {
      say: 'They come back, and nobody can win: {one} counts {ones}, {other} counts {others}. So leave only for good. For a restart, just stop.',
      ask: 'Ask who has a majority here. Let the audience count each list.',
    },
  },
};
