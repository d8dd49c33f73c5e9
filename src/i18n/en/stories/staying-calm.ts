export const chapterCaptions = {
  tryIt:
    'Isolate a follower for a while, then reconnect it. Try again with PreVote on, under “Rules”. Is the leader still disrupted?',
  parts: {
    returns: 'Back from a partition',
    prevote: 'PreVote',
    removed: 'A removed server',
    quorum: 'CheckQuorum',
    transfer: 'Leadership transfer',
    fails: 'A failed transfer',
    wanted: 'Priorities',
  },
  steps: {
    cut: {
      say: '{away} is cut off. The leader still has a majority, so all is well. What harm can one isolated server do?',
    },
    grows: {
      say: '{actor} gets no heartbeats, so it keeps starting elections that it can’t win. Each one raises its term, which is now {actorTerm}.',
    },
    back: {
      say: '{actor} reconnects and asks for votes in term {actorTerm}. It can’t win, because its log is missing a committed entry.',
    },
    deposed: {
      say: 'It reconnects with an even higher term, which forces {actor} to step down. A healthy cluster is left without a leader.',
      ask: 'Ask which server did something wrong. None did, because they all followed the rules.',
    },
    again: {
      say: '{leader} wins term {leaderTerm} against {rival}, and writes resume. The whole disruption came from a server that could never have won.',
      tryIt: 'Turn on PreVote under “Rules”, let it run, and heal the network after a while. What is different?',
    },
    ask: {
      say: 'Now try that again with **PreVote**. A server first asks whether it could win. Asking doesn’t raise its term, so {actor} stays in term {actorTerm}.',
    },
    would: {
      say: '{actor} keeps asking in vain until the network heals. Then it asks once more whether the others would vote for it.',
    },
    refuse: {
      say: '{actor} says no, because it’s still hearing from the leader. The others will say the same.',
    },
    calm: {
      say: 'So {actor} never starts an election, and the next heartbeat makes it a follower again. The leader is never disturbed.',
      ask: 'Ask what PreVote costs. It adds a round of messages before each election.',
    },
    removed: {
      say: 'A removed server can be disruptive too. The leader only talks to members, so {gone} never learns that it’s been removed.',
      ask: 'Ask why the leader doesn’t just tell the removed server. Even if it did, the message could get lost.',
    },
    stray: { say: '{actor} stops getting heartbeats, so it asks for votes in term {actorTerm}.' },
    ignore: {
      say: '{gone} asks for votes in term {raised}, but this cluster has a **sticky leader**. Servers ignore such requests if they’ve just heard from a leader.',
    },
    deaf: {
      say: 'A link can fail in just one direction. {leader}’s heartbeats still prevent any election, but it gets no replies and can’t commit anything.',
      ask: 'Ask whether S1 is still a leader. Every follower hears it, but it can’t commit anything.',
    },
    unheard: { say: 'The heartbeats keep resetting the followers’ timers, so this could go on forever.' },
    lost: {
      say: '**CheckQuorum** fixes this. A leader that hasn’t heard from a majority for a whole election timeout steps down on its own.',
    },
    heard: { say: 'The heartbeats stop, so the other servers time out and elect {leader}.' },
    begin: {
      say: 'Before you shut down a leader, use **leadership transfer**. {leader} stops accepting writes and, once {heir} is caught up, tells it to take over.',
    },
    hold: { say: 'A client that sends a write now has to retry. Otherwise, {heir} would fall behind again.' },
    stand: { say: '{actor} gets the message and starts an election right away, without waiting for its timer.' },
    handed: {
      say: '{leader} starts an election right away. Its requests are marked as a transfer, so nobody ignores them, and it wins without any timeout.',
      ask: 'Ask how to upgrade five servers one by one, with and without leadership transfer.',
    },
    lose: { say: 'What if {heir} can’t be reached? The leader waits for it, and meanwhile no client can write.' },
    abandon: {
      say: 'After an election timeout, {leader} abandons the transfer and accepts writes again. {heir} is still cut off, so its own election goes nowhere.',
      ask: 'Ask why S1 can just continue. It never stepped down.',
    },
    wanted: {
      say: 'Some systems let you give each server a **priority**. {leader} won first, but {heir} has the highest, so {leader} hands over to it automatically.',
      ask: 'Ask why you might prefer a particular leader. It could be closest to the clients or the fastest machine.',
    },
    never: {
      say: '{leader} wins. A server with a priority of zero, like {actor}, still votes but never starts an election. That suits one that’s far from the clients.',
    },
  },
};
