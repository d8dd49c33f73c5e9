export const chapterCaptions = {
  tryIt:
    'Cut the network, write on the larger side, then ask both sides in three ways: “x?”, “x? ReadIndex” and “x? stale”. Who hears what?',
  parts: {
    log: 'Through the log',
    index: 'ReadIndex',
    lease: 'Lease',
    stale: 'Stale',
    cut: 'ReadIndex in a cut',
    old: 'Stale in a cut',
    leased: 'A lease in a cut',
    new: 'A new leader',
    follower: 'At a follower',
    off: 'Without asking',
  },
  steps: {
    'log-ask': {
      say: 'Client {client} asks {leader}: what is x? Answering is easy; being sure that it isn’t out of date is hard. The plain way: log it like a write.',
      ask: 'Ask: what can go wrong if the leader simply answers? It may not be the leader any more.',
    },
    'log-append': {
      say: '{leader} appends the read as entry {last}. Every follower has to store it, although it changes nothing.',
    },
    'log-done': {
      say: 'Entry {last} is committed: x is {value}. A leader that has been replaced can’t commit, so this is never out of date. But it is expensive.',
    },
    'index-note': {
      say: 'ReadIndex needs no entry. {leader} notes its commit index, {commit}, and asks the others: am I still your leader?',
    },
    'index-yes': {
      say: '{other} makes it {count} of {all}: {leader} was still the leader when the question came. Entry {commit} is applied, so it may answer: x is {value}.',
      ask: 'Ask what ReadIndex saves. The log and the disks, not the round trip.',
    },
    lease: {
      say: 'A lease saves even that round. A majority replied to {leader} so recently that it won’t elect anybody else yet. So, at once: x is {value}.',
      tryIt:
        'A lease trusts the clocks. Under “Clock and disk”, halve the speed of {leader}’s clock, then cut it off: how long does it answer “x? lease”?',
      ask: 'Ask what a lease relies on. On clocks that run at the same speed, not on clocks that show the same time.',
    },
    stale: {
      say: 'A stale read asks nobody. {actor} has only applied up to entry {own}, and says that x is {value}. On {leader}, x is already {newer}.',
      ask: 'Ask who has a use for a read that may be old. Almost everybody has: think of a list of servers.',
    },
    'cut-asks': {
      say: 'Now cut the network. {leader} leads the larger side, where x is {newer}. Client {client} asks {old}, which still leads term {oldTerm}, by ReadIndex.',
      ask: 'Ask: S1 knows a value of x. Why doesn’t it tell?',
    },
    'cut-waits': {
      say: 'Before it answers, {old} asks the others whether it still leads.',
    },
    'cut-few': {
      say: 'Only {reached} says yes. That is {few} of {all}, no majority. {old} can’t be sure, so it doesn’t answer.',
    },
    'cut-down': {
      say: 'The network is whole again. {actor} hears of term {actorTerm}, steps down and drops the read. Client {client} was told nothing false.',
    },
    'cut-done': {
      say: 'Client {client} asked again, and {leader} says: x is {value}. Consul’s “consistent” mode works like this: a majority confirms each read.',
    },
    old: {
      say: 'The same cut, but this read may be stale. {actor} answers at once: x is {value}. On {leader}, it has long been {newer}.',
    },
    'old-told': {
      say: 'Client {client} hears {value}. That is Consul’s “stale” mode: any server answers, even one that is cut off. Fast, always there, maybe old.',
      ask: 'Ask what the client should do with this answer. It asked for it.',
    },
    leased: {
      say: 'Cut off, {actor} answers from its lease: x is {value}. Nobody else is elected before the lease ends, as long as no clock drifts too far.',
      ask: 'Ask: why may a leader that is cut off answer alone? Because its lease ends before anybody else can be elected, if the clocks’ drift stays within its bound.',
    },
    'lease-over': {
      say: 'The others have waited long enough: {leader} wins term {leaderTerm}. {old} doesn’t know, but by now its lease has run out.',
    },
    'lease-asks': {
      say: 'Another read reaches {old}. Without a lease it has to ask a majority, and it can’t reach one. Better silent than wrong.',
    },
    'new-waits': {
      say: '{leader} has only just won. It holds entry {entry}, which {old} committed, but its own commit index is still {commit}. The read has to wait.',
      ask: 'Ask: this leader has every committed entry. What is it waiting for? It doesn’t know yet which ones are committed.',
    },
    'new-own': {
      say: 'Its own empty entry is committed, and all before it too: commit index {commit}. That is what the empty entry is for.',
    },
    'new-done': {
      say: 'With {other}’s reply, a majority has confirmed {leader} as well. Now it may answer: x is {value}.',
    },
    'follower-asks': {
      say: 'Must the leader answer every read? Client {client} has asked {actor}, a follower. So {actor} asks {leader}: how far is the log committed?',
      tryIt: 'Cut off {leader} before it replies. Does {actor} still answer?',
    },
    'follower-index': {
      say: '{leader} first makes sure that it still leads, as for its own reads.',
    },
    'follower-told': { say: 'Then it tells {reader}: the log is committed up to entry {commit}.' },
    'follower-answers': {
      say: '{actor} has applied entry {entry}, so it may answer: x is {value}. As fresh as from the leader. etcd and TiKV can read like this.',
      ask: 'Ask what the leader is spared here. It still answers a short question, but sends no data.',
    },
    off: {
      say: 'Why ask at all? With the rule off, {old} believes that it leads and answers at once: x is {value}. But {leader} leads term {leaderTerm}.',
    },
    'off-broken': {
      say: 'Client {writer} knew that x is {newer}. Later, client {reader} asks and hears {value}. Time runs backwards: not linearizable.',
      ask: 'Ask whether anybody would notice this in production. Rarely, and that is the trouble.',
    },
    'off-consul': {
      say: 'Consul’s “default” reads risk this for a moment. Now you can choose.',
    },
  },
};
