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
      say: '{dead} has failed permanently, but {need} of {count} is still a majority. Should you add its replacement first, or remove it first?',
      ask: 'Take a vote on adding first or removing first. Most people choose to add.',
    },
    added: {
      say: 'Suppose you add {fresh} first. The dead server still counts as a member, so a majority is now {need} of {count}.',
    },
    fails: { say: 'Then {fresh} crashes too. That leaves {left} of {count} members running.' },
    stuck: {
      say: 'If the new server fails too, nothing can commit. By default, etcd won’t add a server if the enlarged cluster would lack a quorum.',
    },
    removed: {
      say: 'Now try the other order and remove {dead} first. That leaves {count} members, and both are running.',
      ask: 'Ask what has changed. Only the order has.',
    },
    joined: { say: 'Then {fresh} joins. There are {count} members again, so a majority is still just {need}.' },
    'goes-on': {
      say: 'This time, writes commit even if {fresh} fails. So when a server is dead, remove it before you add its replacement.',
    },
    leaves: {
      say: 'Now take a healthy cluster. {gone} leaves on purpose, as with “consul leave”, which removes it from the configuration.',
    },
    alone: {
      say: 'Suppose you shut down a whole cluster that way. {gone} leaves too, so {leader} is the only member and commits on its own.',
    },
    last: {
      say: 'Now {last} stops too. A server gets no entries once it’s removed, so each log gives a different list of members.',
    },
    back: {
      say: 'Later, you restart {one}. Its configuration lists only {absent} and itself, so it can’t win an election without {absent}’s vote.',
    },
    strangers: {
      say: '{other} restarts too, and both start elections. {other} can’t help {one} win, because it isn’t in {one}’s configuration.',
      ask: 'Ask who has a majority here. Have the class count the members in each configuration.',
    },
    behind: {
      say: '{one} won’t vote for {other} either, since {other}’s log is behind. Nobody wins until {absent} returns, so never remove a server just to restart it.',
    },
  },
};
