export const challengeTexts = {
  'four-or-five': {
    ask: {
      ask: 'A cluster of {all} servers. They crash one by one, and after each crash a client writes. How many crashes can the cluster take?',
    },
    parts: { crashes: 'Crashes after which a write is still answered' },
    why: {
      odd: 'A majority of {all} is {majority}, and crashed servers still count among the {all}. So the cluster can lose {survived}; one more is too many.',
      even: 'A majority of {all} is {majority}, so the cluster can lose {survived}: no more than a cluster of {fewer}. The extra server only raises the majority.',
    },
    change: { ask: 'Crash them yourself' },
  },
  'minority-leader': {
    ask: {
      plain:
        'The network has just been cut: {own} on one side, {others} on the other. A client writes to {leader}, the old leader; later, another writes to {other}. Where do things stand after a second?',
      quorum:
        'CheckQuorum is on, and the network was just cut: {own} here, {others} there. A client writes to {leader}, the old leader; later, another to {other}. Where do things stand after a second?',
    },
    parts: { leaders: 'Leaders on screen in the end', answered: 'Writes that succeed' },
    words: { client1: 'the one to {leader}', client2: 'the one to {other}' },
    why: {
      both: '{others} elected a leader of their own. {leader} still thinks that it leads, but without {majority} servers it can’t commit. {leaders} leaders, and only one decides.',
      stepsDown:
        '{leader} heard from no majority for a whole timeout, so it stepped down. {others} elected a leader, which committed its client’s write.',
      majority:
        '{own} are a majority, so {leader} goes on leading and committing. {others} are too few to elect anybody.',
    },
    change: { plain: 'The same with CheckQuorum', quorum: 'The same without CheckQuorum' },
  },
  healing: {
    ask: {
      ask: '{leader}, leader of term {old}, is cut off together with {near}; {next} leads the others in term {term}. Both took writes, and {leader}’s client has given up. Now the network heals.',
    },
    parts: { log: '{leader}’s log afterwards', gone: 'Writes that are gone' },
    why: {
      overwritten:
        '{leader} heard of term {term} and follows {next} now. Its conflicting entries are deleted, and {next}’s take their place. None of the deleted ones had ever been committed.',
    },
    change: { ask: 'Crash {next} instead of healing the network' },
  },
  'stale-read': {
    ask: {
      stale:
        '{leader} and {near} are cut off. On the other side, {next} leads and has committed {fresh}. A client reads x from {leader}, which asks nobody.',
      staleEarly:
        '{leader} and {near} have only just been cut off, and nobody else leads yet. A client sends {leader} a stale read of x.',
      readIndex:
        '{leader} and {near} are cut off. On the other side, {next} leads and has committed {fresh}. A client reads x from {leader}, by ReadIndex.',
      lease:
        '{leader} and {near} are cut off. On the other side, {next} leads and has committed {fresh}. A client reads x from {leader}, by its lease.',
      leaseEarly:
        '{leader} and {near} have only just been cut off, and nobody else leads yet. A client reads x from {leader}, by its lease.',
    },
    parts: { answer: 'What the client hears' },
    words: { none: 'nothing, for now' },
    why: {
      stale:
        'A stale read asks nobody. {leader} answers {old} from what it has applied, although {fresh} is committed on the other side.',
      current:
        '{leader} asked nobody and answered {old} at once. Nobody else can have been elected so soon, so that is still the latest value.',
      silent:
        'ReadIndex first asks a majority whether {leader} still leads. No majority replies, so the client hears nothing, rather than something old.',
      expired:
        'A lease runs out before another server can be elected. {leader}’s has run out, so it may no longer answer {old} on its own.',
    },
    change: {
      stale: 'Read by ReadIndex instead',
      staleEarly: 'Read by ReadIndex instead',
      readIndex: 'Send a stale read instead',
      lease: 'Send a stale read instead',
      leaseEarly: 'Send a stale read instead',
    },
  },
  twice: {
    ask: {
      on: 'x is {before}. {leader} committed “add one to x” as entry {entry}, and crashed before the client heard of it. So the client will ask again.',
      off: 'A rule is off, so nobody recognises a repeated request. x was {before}. A client sent “add one to x” and got no answer: {leader} has crashed. So the client will ask again.',
    },
    parts: { value: 'x, once the client has its answer' },
    why: {
      once: '{winner} already has this request in its log: same client, same serial number. It doesn’t carry it out again, so x is {value}.',
      twice:
        'Entry {entry} was committed, so {winner} has it. But it took the repeated request for a new one: x is {value}, one too many.',
    },
    change: { on: 'The same with the rule off', off: 'The same with the rule on' },
  },
};
