export const chapterCaptions = {
  tryIt:
    'Crash a follower and write until the leader takes a snapshot. Then restart the follower. Which message brings it up to date?',
  parts: {
    grow: 'The log grows',
    take: 'A snapshot',
    restart: 'A restart',
    behind: 'Too far behind',
    tail: 'Keeping later entries',
  },
  steps: {
    grow: {
      say: 'A client keeps writing to x. The log now has {length} entries, but all that matters is their result: x is {value}.',
      ask: 'Ask how long the log gets in a day at a thousand writes per second. The answer is 86 million entries.',
    },
    full: {
      say: 'The log keeps growing. Eventually it would fill the disk, and a server that restarts would have to reapply all of it.',
    },
    take: {
      say: 'So {leader} saves its state machine as a **snapshot** and discards the {dropped} entries that led to it.',
      tryIt: 'Crash {leader} now, before the snapshot is on its disk. What does it find when it restarts?',
      ask: 'Ask what a snapshot needs besides the state. It needs the last index and term, plus the configuration.',
    },
    last: {
      say: 'The snapshot records the index and term of the last entry it covers, because the next consistency check will need them.',
    },
    own: {
      say: 'The followers take their own snapshots without asking the leader. That’s safe, because committed entries are the same everywhere.',
    },
    on: {
      say: 'Each server has replaced the start of its log with a **snapshot** of its state machine. The log continues after it with entry {entry}.',
    },
    down: {
      say: '{dead} crashes and loses its state machine, which was only in memory. The snapshot and the entry after it are still on its disk.',
    },
    restart: {
      say: '{back} restarts from its snapshot, where x is {value}. It doesn’t have to replay any of the entries that the snapshot covers.',
      ask: 'Ask what this restart would involve without the snapshot. The server would have to reapply every entry.',
    },
    applied: {
      say: 'Once {actor} hears that entry {commit} is committed, it applies just that one and has caught up.',
    },
    behind: {
      say: 'While {late} was down, {leader} committed more entries and then replaced them with a snapshot.',
      ask: 'Ask why the leader doesn’t just send the entries. It no longer has them.',
    },
    send: {
      say: '{late} was down for so long that the leader has discarded the entries {late} needs. So the leader sends its snapshot, using **InstallSnapshot**.',
    },
    install: {
      say: 'The snapshot goes further than {actor}’s log, so {actor} discards its whole log and loads the snapshot instead.',
    },
    known: {
      say: '{leader} learns that {late} has everything up to entry {index}. From entry {next} on, it can send entries as usual.',
    },
    usual: {
      say: 'The next write reaches {actor} like any other. The leader sends a snapshot only when it no longer has the entries that a follower needs.',
    },
    tail: {
      say: '{other}’s replies keep getting lost, so the leader thinks {other} is behind and sends a snapshot. In fact, {other}’s log goes further, to entry {has}.',
      ask: 'Ask whether the follower should discard its whole log or keep the entries after the snapshot. It keeps them only if its entry at the snapshot’s last index has the same term.',
    },
    stays: {
      say: '{actor} keeps entry {kept}, which a commit may depend on. That’s safe only because its log has the snapshot’s last entry, with the same term.',
    },
    late: {
      say: 'The same snapshot arrives again. {actor} already has everything in it, so it just acknowledges it and leaves its log alone.',
    },
  },
};
