export const chapterCaptions = {
  tryIt:
    'Isolate a follower for a while, then let it rejoin. Do it again with PreVote, under “Protocol options”. Who gets disturbed?',
  parts: {
    returns: 'Back from a cut',
    prevote: 'PreVote',
    removed: 'A removed server',
    quorum: 'CheckQuorum',
    transfer: 'Handing over',
    fails: 'A handover that fails',
    wanted: 'Priorities',
  },
  steps: {
    cut: {
      say: '{away} is cut off. {leader} still reaches {others} of {all}, itself included, so all is well. What harm can one lost server do?',
    },
    grows: {
      say: '{actor} hears nobody, so it becomes a candidate again and again. It has got to term {actorTerm}; {leader} still leads term {leaderTerm}.',
    },
    back: {
      say: 'The link is back, and {actor} asks for votes in term {actorTerm}. It can’t win: its log ends at entry {own}, the others’ at {theirs}.',
    },
    deposed: {
      say: '{actor} hears of term {actorTerm}, newer than its own, and has to step down. It had done nothing wrong, and now nobody leads!',
      ask: 'Ask who did something wrong here. Nobody did: every server kept to the rules.',
    },
    again: {
      say: '{leader} wins term {leaderTerm}, and writes go on. All that trouble for a server that could never have won.',
      tryIt:
        'Switch on PreVote under “Protocol options”, let it run, and heal the network after a while. What is different?',
    },
    ask: {
      say: 'The same cut, with PreVote: before {actor} starts an election, it asks whether it could win. Asking doesn’t raise its term: still {actorTerm}.',
    },
    would: { say: 'The link is back, and {actor} asks again: would you vote for me?' },
    refuse: {
      say: '{actor} hears a leader, and has a longer log than {away}, so it says no. And it stays in term {actorTerm}.',
    },
    calm: {
      say: '{actor} hears {leader} and follows again. No new term, no lost leader: everybody is still in term {actorTerm}.',
      ask: 'Ask what PreVote costs: one more round of messages before each election.',
    },
    removed: {
      say: '{gone} has been removed, and nobody tells it: {leader} only talks to members. So it still thinks that it is one.',
      ask: 'Ask why nobody tells the removed server. And even if somebody did, the message could get lost.',
    },
    stray: { say: '{actor} hears nobody, and asks for votes in term {actorTerm}.' },
    ignore: {
      say: '{leader} is leading, so it ignores {gone}’s request, term {raised} and all.',
    },
    deaf: {
      say: 'A link can break one way only. {others} hear {leader}, but it can’t hear them.',
      ask: 'Ask whether S1 is still a leader. Everybody hears it, and it can do nothing.',
    },
    unheard: { say: 'Its heartbeats still reach {others}. So nobody starts an election, and nothing gets committed.' },
    lost: {
      say: 'CheckQuorum ends that. For a whole election timeout no majority has replied to {actor}, so it steps down by itself.',
    },
    heard: {
      say: 'No more heartbeats, so {leader} becomes a candidate, and wins term {leaderTerm} with {other}’s vote. It can do without {old}.',
    },
    begin: {
      say: 'Need to shut a leader down? Don’t just pull the plug. {leader} hands over to {heir}, which has all its entries: “Your turn.”',
    },
    hold: {
      say: 'Meanwhile {leader} takes no new commands: {heir} might miss one. A client that comes now has to ask again.',
    },
    stand: {
      say: '{actor} gets the message, and becomes a candidate in term {actorTerm} at once. It doesn’t wait for its timer.',
    },
    handed: {
      say: '{leader} leads term {leaderTerm}, and even {old} voted for it. Nobody had to notice first that a leader was missing.',
      ask: 'Ask how to upgrade five servers one by one, with this and without.',
    },
    lose: {
      say: 'And if {heir} can’t be reached? {leader} waits for it, and so does the client.',
    },
    abandon: {
      say: 'After an election timeout, {leader} gives up on the handover and takes commands again. It never stopped being the leader.',
      ask: 'Ask why S1 may simply go on. It never gave up its term.',
    },
    wanted: {
      say: 'Here, {heir} is the preferred leader. {leader} was elected first, but as soon as {heir} has all its entries, it hands over by itself.',
      ask: 'Ask why one would prefer a certain leader: it is near the clients, or the fastest machine.',
    },
    never: {
      say: '{actor} is never to lead: its timer runs out, and it starts no election. It still votes. You can keep a cluster calm! But is one leader enough?',
    },
  },
};
