export const challengeTexts = {
  'four-or-five': {
    ask: { ask: 'These {all} servers crash one by one. A client sends a write after each crash.' },
    parts: { crashes: 'How many crashes can the cluster tolerate' },
    why: {
      odd: 'A majority of {all} is {majority}, so the cluster can lose {survived}, but writes stop once it has lost {fatal}. Crashed servers still count toward the total.',
      even: 'A majority of {all} is {majority}, so the cluster can lose {survived}, but writes stop once it has lost {fatal}. A cluster of {fewer} can lose just as many. The extra server only raises the majority.',
    },
    change: { ask: 'Crash them yourself' },
  },
  'minority-leader': {
    ask: {
      plain:
        'The network has just been partitioned. One client writes to the old leader, {leader}. Later, another writes to {other}.',
      quorum:
        'CheckQuorum is on, and the network just split. One client writes to the old leader, {leader}. Later, another writes to {other}.',
    },
    parts: { leaders: 'A second later, how many servers think they’re the leader', answered: 'Which writes succeed' },
    words: { client1: 'the write to {leader}', client2: 'the write to {other}' },
    why: {
      both: '{leader} still thinks it’s the leader, but it can’t commit without {majority} servers. {others} elected their own leader. There are now {leaders} leaders, but only one can commit.',
      stepsDown:
        '{leader} didn’t hear from a majority for a full election timeout, so it stepped down. {others} elected a leader, which committed its client’s write.',
      majority:
        '{own} form a majority, so {leader} stays the leader and keeps committing. {others} don’t have enough votes to elect anyone.',
    },
    change: { plain: 'Replay with CheckQuorum', quorum: 'Replay without CheckQuorum' },
  },
  healing: {
    ask: {
      ask: '{leader} was cut off as the leader in term {old}, and {next} won term {term}. Both accepted writes, and now the network heals.',
    },
    parts: { log: 'What will {leader}’s log look like', gone: 'Which writes are lost unless a client retries' },
    why: {
      overwritten:
        '{leader} sees term {term}, steps down, and replaces its own new entries with {next}’s. None of the deleted entries had been committed.',
    },
    change: { ask: 'Crash {next} instead of healing the network' },
  },
  'stale-read': {
    ask: {
      stale:
        'With one rule disabled, leaders answer reads without checking. {next} has committed {fresh}. A client reads from {leader}.',
      staleEarly:
        'With one rule disabled, leaders answer reads without checking. {leader} has only just been cut off. A client reads from it.',
      readIndex: '{leader} is cut off, and {next} has committed {fresh}. A client reads from {leader}.',
      lease:
        '{next} has committed {fresh}. A client sends {leader} a lease read. Servers ignore candidates while they can hear a leader.',
      leaseEarly:
        '{leader} was just cut off, and a lease read reaches it before its lease ends. Servers ignore candidates while they can hear a leader.',
      expiredEarly:
        '{leader} was just cut off, and a lease read reaches it after its lease ends. Servers ignore candidates while they can hear a leader.',
    },
    parts: { answer: 'What does the client get back' },
    words: { none: 'nothing, for now' },
    why: {
      stale:
        '{leader} returns the stale value {old}, even though the other side has committed {fresh}. In real Raft, it would have to check with a majority first, so it couldn’t answer.',
      current:
        '{leader} returned {old} without contacting any other server. There hasn’t been time to elect a new leader, so that’s still the latest value.',
      silent:
        '{leader} can’t get a majority to confirm that it’s still the leader, so it doesn’t answer. The client has to wait, but it never sees a stale value.',
      expired:
        'A lease expires before another server can be elected. {leader}’s lease has expired, so it can no longer return {old} without checking.',
    },
    change: {
      stale: 'Replay with the rule on',
      staleEarly: 'Replay with the rule on',
      readIndex: 'Replay without the leadership check',
      lease: 'Replay without the leadership check',
      leaseEarly: 'Replay without the leadership check',
      expiredEarly: 'Replay without the leadership check',
    },
  },
  'safe-read': {
    ask: {
      ask: '{leader} is the leader, and its side of the partition has {side} of the {all} servers. A client reads from it.',
    },
    parts: { read: 'What does {leader} do after a round of heartbeats' },
    words: {
      answers: 'It answers',
      majority: 'It waits for a majority',
      ownTerm: 'It waits for a commit in its own term',
    },
    why: {
      answers:
        '{leader} has committed an entry in its own term, and a majority confirms that it’s still the leader. It knows about every committed write, so it can safely answer.',
      majority:
        'Only {side} of {all} servers confirm that {leader} is the leader. It must not answer, since the others may have elected a leader and written a newer value.',
      ownTerm:
        '{leader} can reach a majority but hasn’t committed an entry from its own term yet. Until it does, it can’t tell which writes are committed, so the read waits.',
    },
    change: { ask: 'Replay without the leadership check' },
  },
  'same-number': {
    ask: {
      ask: '{old} never replied to {own}. Since then, {leader} has written {other}. Now the client retries {own} with the same serial number.',
    },
    parts: { value: 'What is the final value' },
    why: {
      skipped:
        'The state machine recognizes the serial number and skips the retry, so {other} stands. The first attempt is in {leader}’s log and was already applied.',
      applied:
        'The first attempt never left {old}, so the state machine hasn’t seen its serial number. The retry is applied after the other write, so {own} wins.',
    },
    change: { ask: 'Replay without serial numbers' },
  },
  twice: {
    ask: {
      on: 'A counter was at {before}. {leader} committed an increment but crashed before replying. The client retries.',
      off: 'With one rule disabled, retries aren’t detected. A counter was at {before}. {leader} committed an increment and crashed. The client retries.',
    },
    parts: { value: 'What is the counter after the retry' },
    why: {
      once: '{winner} recognizes the retry and doesn’t apply it again, so the counter is {value}. Its state machine has already applied that client’s serial number.',
      twice:
        '{winner} treated the retry as a new request, so the counter is {value}, which is one too high. The first attempt was committed as entry {entry}, so {winner} applied both.',
    },
    change: { on: 'Replay with the rule off', off: 'Replay with the rule on' },
  },
};
