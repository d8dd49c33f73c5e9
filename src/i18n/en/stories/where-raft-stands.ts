export const chapterCaptions = {
  tryIt:
    'Try these failures on Raft yourself by crashing or isolating the leader. How long does it take to elect a new one?',
  parts: {
    lost: 'The coordinator crashes',
    'raft-lost': 'Raft',
    cut: 'A partition',
    'raft-cut': 'Raft in a partition',
    beside: 'Side by side',
  },
  steps: {
    asked: {
      say: 'Client {client} asks {leader} to write. What if the leader crashes right now? Every protocol needs an answer to that.',
      ask: 'Ask what the others can do while the leader is down. This is where the protocols differ most.',
    },
    'commit-lost': {
      say: 'Two-phase commit needs every server. {one} and {other} vote yes, and then {coordinator} crashes. They can’t commit or abort, so they wait.',
    },
    'paxos-lost': {
      say: 'In Paxos, {dead} crashes, so {fresh} tries a higher ballot. {acceptor} reports that it has accepted {value}, and {fresh} must propose that value.',
    },
    'zab-lost': {
      say: 'In ZooKeeper’s Zab, {dead} crashes, and {fresh} is elected and starts a new epoch. Writes resume only after the others adopt its history.',
    },
    'raft-lost': {
      say: 'In Raft, {dead} crashes before learning that {holders} have entry {entry}, so it hasn’t marked the entry committed or replied to the client.',
    },
    'raft-elects': {
      say: '{leader} wins with {count} of {all} votes. It keeps its log as is, including entry {entry}, and doesn’t need to ask what the others have.',
      ask: 'Ask what is missing here. There’s no phase in which the new leader collects entries from the others.',
    },
    'raft-goes-on': {
      say: '{leader} commits an entry of its own, and entry {old} along with it, so x is {value}. Ordinary AppendEntries requests do all the recovery.',
    },
    parted: {
      say: 'In the second failure, a partition separates the leader, {old}, from {many}. Again, let’s look at the other protocols first.',
      ask: 'Ask what each side can still do. With two-phase commit, a single participant that is cut off holds everybody up.',
    },
    'commit-cut': {
      say: 'In two-phase commit, {one} gets the decision but {other} doesn’t. {other} keeps its locks until the network heals. It’s safe, but stuck.',
    },
    'paxos-cut': {
      say: 'In Paxos, {few} gets only {promises} of {acceptors} promises, so it can’t get a value chosen. {many} has a majority. Later, {few} must adopt the chosen value.',
    },
    'zab-cut': {
      say: 'In Zab, {old} can’t reach a majority and steps down. The others elect {fresh}, and {old} later adopts its history.',
    },
    'raft-two': {
      say: 'In Raft, {leader} wins term {leaderTerm} with {count} votes. {old} is still the leader in term {oldTerm}, with an entry that it can’t commit.',
      ask: 'Have the class narrate this part. They know every step by now.',
    },
    'raft-told': {
      say: 'Client {told}’s write succeeds, and x is {value}. Client {waiting} is still waiting for a reply from {old}.',
    },
    'raft-heals': {
      say: 'The network heals. {actor} sees the new term, steps down, and replaces its entry {entry}, which was never committed.',
    },
    'raft-stays': {
      say: 'Like Paxos and Zab, Raft keeps working as long as {majority} of the {all} servers, including a leader, can communicate. Now try to break it yourself.',
      ask: 'Leave the table on the screen while you take questions.',
    },
  },
  figures: {
    titles: {
      'commit-lost': 'Two-phase commit: the coordinator crashes',
      'paxos-lost': 'Paxos: a proposer crashes',
      'zab-lost': 'Zab: the leader crashes',
      'commit-cut': 'Two-phase commit: the network splits',
      'paxos-cut': 'Paxos: the network splits',
      'zab-cut': 'Zab: the network splits',
    },
    words: {
      coordinator: 'coordinator',
      participant: 'participant',
      proposer: 'proposer',
      acceptor: 'acceptor',
      peer: 'server',
      inDoubt: 'in doubt: holds its locks and waits',
      prepare: 'prepare?',
      yes: 'yes',
      commit: 'commit',
      prepare1: 'prepare 1',
      prepare2: 'prepare 2',
      prepare3: 'prepare 3',
      promise: 'promise',
      promiseV: 'promise; had v',
      promiseW: 'promise; had w',
      acceptV1: 'accept 1: v',
      acceptV2: 'accept 2: v',
      acceptW: 'accept 2: w',
      accepted: 'accepted',
      chosen: 'chosen',
      noMajority: 'no majority',
      epoch1: 'epoch 1',
      epoch2: 'epoch 2',
      election: 'election',
      vote: 'vote',
      propose: 'propose',
      cepoch: 'last epoch',
      newEpoch: 'new epoch',
      newLeader: 'history',
      ack: 'ack',
      synced: 'in sync',
      gaveUp: 'stepped down, looking for a leader',
      committed: 'committed',
    },
    table: {
      head: ['Protocol', 'Who decides', 'If the coordinator crashes', 'If the network splits'],
      rows: [
        [
          'Two-phase commit',
          'All the participants. A single no aborts the write.',
          'A participant that voted yes keeps its locks and waits, unless another participant knows the decision.',
          'A participant that voted yes has to wait. One that hasn’t voted can abort on its own. It’s safe, but it blocks.',
        ],
        [
          'Paxos',
          'A majority of acceptors, value by value.',
          'Another proposer takes over with a higher ballot and first asks what has already been accepted.',
          'The side with a majority chooses. Rival proposers can hold each other up.',
        ],
        [
          'Zab (ZooKeeper)',
          'An elected leader, with a majority.',
          'The others elect a new leader and adopt its history before writes resume.',
          'A leader without a majority steps down, and the majority elects another.',
        ],
        [
          'Raft',
          'An elected leader, with a majority.',
          'Only a server with an up-to-date log can win. It commits old entries along with one of its own.',
          'The old leader commits nothing, and the majority elects another. A newer term makes the old one step down.',
        ],
      ],
    },
  },
};
