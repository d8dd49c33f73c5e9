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
      say: 'A client keeps writing to x. {leader}’s log now has {length} entries, but the only result is that x is {value}.',
      ask: 'Ask how long the log gets in a day at a thousand writes per second. The answer is 86 million entries.',
    },
    full: {
      say: 'Now there are {length} entries. Eventually they would fill the disk, and a restarting server would have to reapply every one of them.',
    },
    take: {
      say: 'After applying entry {last}, {leader} saves the result (x is {value}) as a snapshot and discards the {dropped} entries that led to it.',
      tryIt: 'Crash {leader} now, before the snapshot is on its disk. What does it find when it restarts?',
      ask: 'Ask what a snapshot needs besides the state. It needs the last index and term, plus the configuration.',
    },
    last: {
      say: 'The snapshot records the last entry that it replaces: index {index}, term {of}. The next entry will be checked against that.',
    },
    own: {
      say: '{others} take their own snapshots without involving the leader. That’s safe, because committed entries are the same everywhere.',
    },
    on: {
      say: 'The log continues after the snapshot. To accept entry {entry}, {actor} runs the consistency check against the snapshot’s last entry, {index}.',
    },
    down: {
      say: '{dead} crashes and loses the values in its memory. The snapshot and the entry after it are still on its disk.',
    },
    restart: {
      say: '{back} is back. It starts from its snapshot, where x is {value}. Only entry {entry} is left to apply.',
      ask: 'Ask what this restart would involve without the snapshot. The server would have to reapply every entry.',
    },
    applied: {
      say: '{actor} learns that entry {commit} is committed and applies it. It has caught up, and x is {value}.',
    },
    behind: {
      say: '{late} has been down since entry {has}. Meanwhile, {leader} has committed through entry {index} and replaced all those entries with a snapshot.',
      ask: 'Ask why the leader doesn’t just send the entries. It no longer has them.',
    },
    send: {
      say: '{late} is back and needs entry {needed}, but {leader} has discarded it. Instead, {leader} sends its whole snapshot, which goes through entry {index}.',
    },
    install: {
      say: '{actor} installs the snapshot and discards its old log. Its new log starts after entry {index}.',
    },
    known: {
      say: '{leader} learns that {late} has everything up to entry {index}. From entry {next} on, it can send entries as usual.',
    },
    usual: {
      say: 'The next write reaches {actor} like any other. The leader sends a snapshot only when it no longer has the entries a follower needs.',
    },
    tail: {
      say: '{other}’s replies keep getting lost, so {leader} thinks it’s behind and sends a snapshot through entry {index}. In fact, {other} already has entry {has}.',
      ask: 'Ask whether the follower should discard its whole log or keep the entries after the snapshot. It should keep them, because a commit may depend on those replicas.',
    },
    stays: {
      say: '{actor}’s log contains the snapshot’s last entry, {index}, so it discards only what the snapshot covers and keeps entry {kept}.',
    },
    late: {
      say: 'The same snapshot arrives again. {actor} already has everything through entry {known}, so it just acknowledges it.',
    },
  },
};
