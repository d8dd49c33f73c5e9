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
      say: '{away} is cut off. {leader} can still reach {others} of the {all} servers, including itself, so all is well. What harm can one isolated server do?',
    },
    grows: {
      say: '{actor} gets no heartbeats, so it keeps starting elections. It has reached term {actorTerm}, while {leader} is still the leader in term {leaderTerm}.',
    },
    back: {
      say: '{actor} reconnects and asks for votes in term {actorTerm}. It can’t win, because its log ends at entry {own} and the others end at entry {theirs}.',
    },
    deposed: {
      say: '{actor} sees term {actorTerm}, which is higher than its own, and has to step down. It was perfectly healthy, and now there’s no leader.',
      ask: 'Ask which server did something wrong. None did, because they all followed the rules.',
    },
    again: {
      say: '{leader} wins term {leaderTerm}, and writes resume. The whole disruption came from a server that could never have won.',
      tryIt: 'Turn on PreVote under “Rules”, let it run, and heal the network after a while. What is different?',
    },
    ask: {
      say: 'Here’s the same partition with PreVote. Before {actor} starts an election, it asks whether it could win. Asking doesn’t change its term, which stays at {actorTerm}.',
    },
    would: { say: '{actor} reconnects and asks again whether the others would vote for it.' },
    refuse: {
      say: '{actor} says no, because it’s hearing from a leader and its log is longer than {away}’s. It stays in term {actorTerm}.',
    },
    calm: {
      say: '{actor} hears from {leader} and becomes a follower again. The leader wasn’t disrupted, and every server is still in term {actorTerm}.',
      ask: 'Ask what PreVote costs. It adds a round of messages before each election.',
    },
    removed: {
      say: '{gone} has been removed, but {leader} only sends messages to members, so {gone} never finds out.',
      ask: 'Ask why the leader doesn’t just tell the removed server. Even if it did, the message could get lost.',
    },
    stray: { say: '{actor} stops getting heartbeats, so it asks for votes in term {actorTerm}.' },
    ignore: {
      say: '{leader} is an active leader, so it ignores {gone}’s request even though it carries term {raised}.',
    },
    deaf: {
      say: 'A link can fail in just one direction. {others} can hear {leader}, but it can’t hear them.',
      ask: 'Ask whether S1 is still a leader. Every follower hears it, but it can’t commit anything.',
    },
    unheard: { say: 'Its heartbeats still reach {others}, so no election starts, but nothing gets committed either.' },
    lost: {
      say: 'CheckQuorum fixes this. {actor} hasn’t heard from a majority for a full election timeout, so it steps down on its own.',
    },
    heard: {
      say: 'Once the heartbeats stop, {leader} becomes a candidate and wins term {leaderTerm} with {other}’s vote. It doesn’t need {old}.',
    },
    begin: {
      say: 'If you need to shut down a leader, transfer leadership first. {heir} has all of {leader}’s entries, so {leader} tells it to take over.',
    },
    hold: {
      say: 'Meanwhile, {leader} stops accepting commands so that {heir} doesn’t fall behind. A client that sends one now has to retry.',
    },
    stand: {
      say: '{actor} gets the message and immediately becomes a candidate in term {actorTerm}, without waiting for its timer.',
    },
    handed: {
      say: '{leader} is the leader in term {leaderTerm}, and even {old} voted for it. The cluster never had to wait for an election timeout.',
      ask: 'Ask how to upgrade five servers one by one, with and without leadership transfer.',
    },
    lose: {
      say: 'What if {heir} can’t be reached? {leader} waits for it, and so does the client.',
    },
    abandon: {
      say: 'After an election timeout, {leader} abandons the transfer and accepts commands again. It never stopped being the leader.',
      ask: 'Ask why S1 can just continue. It never stepped down.',
    },
    wanted: {
      say: 'Here, {heir} is the preferred leader. {leader} was elected first, but as soon as {heir} has all its entries, {leader} transfers leadership automatically.',
      ask: 'Ask why you might prefer a particular leader. It could be closest to the clients or the fastest machine.',
    },
    never: {
      say: '{actor} is configured never to be the leader. It still votes, but it doesn’t start an election when its timer runs out.',
    },
  },
};
