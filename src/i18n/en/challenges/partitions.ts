export const challengeTexts = {
  'four-or-five': {
    ask: { ask: 'These {all} servers crash one by one, and after each crash a client writes.' },
    parts: { crashes: 'How many crashes can the cluster take' },
    why: {
      odd: 'A majority of {all} is {majority}, and crashed servers still count among the {all}. So the cluster can lose {survived}; one more is too many.',
      even: 'A majority of {all} is {majority}, so the cluster can lose {survived}. That is no more than a cluster of {fewer} can. The extra server only raises the majority.',
    },
    change: { ask: 'Crash them yourself' },
  },
  'minority-leader': {
    ask: {
      plain:
        'The network has just been cut. A client writes to the old leader, {leader}; later, another writes to {other}.',
      quorum:
        'CheckQuorum is on, and the network was just cut. A client writes to the old leader, {leader}; later, another to {other}.',
    },
    parts: { leaders: 'How many think they lead, a second later', answered: 'Which writes succeed' },
    words: { client1: 'the one to {leader}', client2: 'the one to {other}' },
    why: {
      both: '{leader} still thinks that it leads, but without {majority} servers it can’t commit. {others} elected a leader of their own. {leaders} leaders, and only one decides.',
      stepsDown:
        '{leader} heard from no majority for a whole timeout, so it stepped down. {others} elected a leader, which committed its client’s write.',
      majority:
        '{own} are a majority, so {leader} goes on leading and committing. {others} are too few to elect anybody.',
    },
    change: { plain: 'The same with CheckQuorum', quorum: 'The same without CheckQuorum' },
  },
  healing: {
    ask: {
      ask: '{leader} led term {old}, and was cut off. {next} leads term {term}. Both took writes, and now the network heals.',
    },
    parts: { log: 'What will {leader}’s log be', gone: 'Which writes are gone, if nobody sends them again' },
    why: {
      overwritten:
        '{leader} follows {next} now, and deletes the entries that {next} lacks. It heard of term {term}, and takes {next}’s entries. None of those deleted had been committed.',
    },
    change: { ask: 'Crash {next} instead of healing the network' },
  },
  'stale-read': {
    ask: {
      stale:
        'A rule is off: leaders answer reads at once. {next} has committed {fresh}. A client reads x from {leader}.',
      staleEarly:
        'A rule is off: leaders answer reads at once. {leader} has only just been cut off. A client reads x from it.',
      readIndex: '{leader} is cut off, and {next} has committed {fresh}. A client reads x from {leader}.',
      lease:
        '{next} has committed {fresh}. A client reads x from {leader}, by its lease. Whoever hears a leader ignores candidates.',
      leaseEarly:
        '{leader} has only just been cut off. A client reads x from it, by its lease. Whoever hears a leader ignores candidates.',
    },
    parts: { answer: 'What does the client hear' },
    words: { none: 'nothing, for now' },
    why: {
      stale:
        '{leader} answers {old}, although {fresh} is committed on the other side: a stale read. By Raft’s rules it would first ask a majority, and give no answer.',
      current:
        '{leader} asked nobody and answered {old} at once. Nobody else can have been elected so soon, so that is still the latest value.',
      silent:
        'No majority confirms that {leader} still leads, so it doesn’t answer. That way the client hears nothing, rather than something old.',
      expired:
        'A lease runs out before another server can be elected. {leader}’s has run out, so it may no longer answer {old} on its own.',
    },
    change: {
      stale: 'The same with the rule on',
      staleEarly: 'The same with the rule on',
      readIndex: 'The same, but the leader asks nobody',
      lease: 'The same, but the leader asks nobody',
      leaseEarly: 'The same, but the leader asks nobody',
    },
  },
  'safe-read': {
    ask: { ask: '{leader} leads, and its side of the cut has {side} of the {all} servers. A client asks it for x.' },
    parts: { read: 'What does {leader} do after a round of heartbeats' },
    words: {
      answers: 'It answers',
      majority: 'It waits for a majority',
      ownTerm: 'It waits for a commit in its own term',
    },
    why: {
      answers:
        '{leader} has committed an entry of its own term, and {side} of {all} confirm that it leads. So it knows all that is committed, and may answer.',
      majority:
        'Only {side} of {all} confirm that {leader} leads. The others may have elected somebody else and written a newer value, so it must not answer.',
      ownTerm:
        'A majority follows {leader}, but it has committed no entry of its own term. Until then it cannot know which writes are done, so the read waits.',
    },
    change: { ask: 'The same, but the leader asks nobody' },
  },
  'same-number': {
    ask: {
      ask: '{old} never answered {own}. Since then, {leader} has written {other}. Now {own} is sent again, with the same serial number.',
    },
    parts: { value: 'What is the value in the end' },
    why: {
      skipped:
        'The state machine knows the serial number and skips the retry, so {other} stays. The first try is in the log of {leader}, and was applied.',
      applied:
        'The first try never left {old}, so the state machine has not seen its serial number. The retry is applied, after the other write: {own}.',
    },
    change: { ask: 'The same without serial numbers' },
  },
  twice: {
    ask: {
      on: 'x was {before}. {leader} committed “x++”, which adds one, and crashed before it answered. The client asks again.',
      off: 'A rule is off: repeats go unnoticed. x was {before}. A client sent “x++” (add one), {leader} crashed, and the client asks again.',
    },
    parts: { value: 'What is x, once the client has its answer' },
    why: {
      once: '{winner} knows the request and doesn’t carry it out again, so x is {value}. It is already in its log: same client, same serial number.',
      twice:
        '{winner} took the retry for a new request: x is {value}, one too many. The first try, entry {entry}, was committed, so {winner} has that too.',
    },
    change: { on: 'The same with the rule off', off: 'The same with the rule on' },
  },
};
