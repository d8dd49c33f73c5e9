export const chapterCaptions = {
  tryIt:
    'Take Raft to where the others get stuck: crash the leader, or cut it off alone. How long until somebody leads?',
  parts: {
    lost: 'The coordinator crashes',
    'raft-lost': 'Raft',
    cut: 'The network is cut',
    'raft-cut': 'Raft in a cut',
    beside: 'Side by side',
  },
  steps: {
    asked: {
      say: 'Client {client} asks {leader} to write. And if the one in charge crashes right now? Every protocol needs an answer to that.',
      ask: 'Ask what the others may do while the one in charge is away. Here the protocols differ most.',
    },
    'commit-lost': {
      say: 'Two-phase commit needs everybody. {one} and {other} have said yes, then {coordinator} crashes. They may neither commit nor abort: they wait.',
    },
    'paxos-lost': {
      say: 'Paxos: {dead} crashes, so {fresh} tries with a higher number. {acceptor} tells it what it has accepted, {value}, and {fresh} must propose just that.',
    },
    'zab-lost': {
      say: 'Zab, in ZooKeeper: {dead} crashes, {fresh} is elected and opens a new epoch. The others take over its history; only then do writes go on.',
    },
    'raft-lost': {
      say: 'Raft: {dead} crashes before it hears that {holders} have entry {entry}. So it hasn’t committed the entry, and has told nobody.',
    },
    'raft-elects': {
      say: '{leader} wins with {count} votes of {all}. Its log counts as it is, entry {entry} included. It need not ask what the others have.',
      ask: 'Ask what is missing here: a phase in which the new leader collects entries from the others.',
    },
    'raft-goes-on': {
      say: '{leader} commits an entry of its own, and entry {old} with it: x is {value}. No recovery phase, just AppendEntries as ever.',
    },
    parted: {
      say: 'Now the other disaster: a cut parts the leader {old} from {many}. Again, let’s see first what the others do.',
      ask: 'Ask what each side may still do. With two-phase commit, a single participant that is cut off holds everybody up.',
    },
    'commit-cut': {
      say: 'Two-phase commit: {one} hears the decision, {other} doesn’t. So {other} keeps its locks and waits for the network. Safe, but stuck.',
    },
    'paxos-cut': {
      say: 'Paxos: {few} gets {promises} promise of {acceptors}, and can choose nothing. {many} has a majority. Later, {few} must adopt what was chosen.',
    },
    'zab-cut': {
      say: 'Zab: {old} hears from no majority, and gives up leading. {fresh} leads the others; later, {old} takes over its history.',
    },
    'raft-two': {
      say: 'Raft: {leader} wins term {leaderTerm} with {count} votes. {old} still leads term {oldTerm}, with an entry that it can’t commit.',
      ask: 'Let the audience tell this part. They know every step by now.',
    },
    'raft-told': {
      say: 'Client {told} hears: done, x is {value}. Client {waiting} is still waiting for {old}, which promises nothing.',
    },
    'raft-heals': {
      say: 'The network is whole again. {actor} hears of the new term, follows, and replaces its entry {entry}. Nobody had relied on it.',
    },
    'raft-stays': {
      say: 'While {majority} of {all} can talk, Raft goes on, like Paxos and Zab. That was the last piece: you can explain Raft. Now go and break it!',
      ask: 'Leave the table on the wall while you take questions.',
    },
  },
  figures: {
    titles: {
      'commit-lost': 'Two-phase commit: the coordinator crashes',
      'paxos-lost': 'Paxos: a proposer crashes',
      'zab-lost': 'Zab: the leader crashes',
      'commit-cut': 'Two-phase commit: the network is cut',
      'paxos-cut': 'Paxos: the network is cut',
      'zab-cut': 'Zab: the network is cut',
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
      synced: 'in step',
      gaveUp: 'gave up, looks for a leader',
      committed: 'committed',
    },
    table: {
      head: ['Protocol', 'Who decides', 'If the coordinator crashes', 'If the network is cut'],
      rows: [
        [
          'Two-phase commit',
          'All participants together: one no is enough to abort.',
          'Anyone who said yes keeps its locks and waits, unless another participant knows the decision.',
          'Whoever said yes has to wait. Whoever has not voted may abort alone. Never wrong, but stuck.',
        ],
        [
          'Paxos',
          'A majority of acceptors, value by value.',
          'Another proposer takes over with a higher number, and asks first what was accepted before.',
          'The side with a majority chooses. Rival proposers can hold each other up.',
        ],
        [
          'Zab (ZooKeeper)',
          'An elected leader, with a majority.',
          'The others elect a new leader and take over its history. Only then do writes go on.',
          'A leader without a majority gives up, and the majority elects another.',
        ],
        [
          'Raft',
          'An elected leader, with a majority.',
          'Only a server with an up-to-date log can win. It carries on, and commits old entries along with one of its own.',
          'The old leader commits nothing, and the majority elects another. A newer term makes the old one step down.',
        ],
      ],
    },
  },
};
