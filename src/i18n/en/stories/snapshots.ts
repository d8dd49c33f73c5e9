export const chapterCaptions = {
  tryIt:
    'Crash a follower and write until the leader takes a snapshot. Then restart the follower. Which message helps it?',
  parts: {
    grow: 'The log grows',
    take: 'A snapshot',
    restart: 'A restart',
    behind: 'Too far behind',
    tail: 'What stays',
  },
  steps: {
    grow: {
      say: 'A client writes x again and again. {leader}’s log has {length} entries now, and all they amount to is: x is {value}.',
      ask: 'Ask how long the log gets in a day, at a thousand writes a second. 86 million entries.',
    },
    full: {
      say: '{length} entries by now. In the end they would fill the disk, and a server that restarts would have to apply every single one again.',
    },
    take: {
      say: 'Entry {last} is applied. {leader} saves the result, x is {value}, as a snapshot, and drops the {dropped} entries that led to it.',
      tryIt: 'Crash {leader} now, before the snapshot is on its disk. What does it find when it restarts?',
      ask: 'Ask what a snapshot needs besides the state. The last index and term, and the members.',
    },
    last: {
      say: 'The snapshot remembers the last entry that it replaces: index {index}, term {of}. The next entry will be checked against that.',
    },
    own: {
      say: '{others} have taken snapshots of their own, without asking anybody. What is committed is the same everywhere.',
    },
    on: {
      say: 'The log goes on after the snapshot. {actor} checks entry {entry} against the snapshot’s last one, {index}. It fits.',
    },
    down: { say: '{dead} crashes, and forgets its values. The snapshot and the entry after it are on its disk.' },
    restart: {
      say: '{back} is back. It starts from its snapshot, where x is {value}. Only entry {entry} is left to apply.',
      ask: 'Ask what this restart would take without the snapshot: every entry again.',
    },
    applied: {
      say: '{actor} hears that entry {commit} is committed, applies it and has caught up: x is {value}.',
    },
    behind: {
      say: '{late} has been down since entry {has}. Meanwhile {leader} has committed entry {index}, and now a snapshot replaces all of them.',
      ask: 'Ask: why doesn’t the leader send the entries? It no longer has them.',
    },
    send: {
      say: '{late} is back and needs entry {needed}. But {leader} has thrown it away! So it sends its whole snapshot, up to entry {index}.',
    },
    install: {
      say: '{actor} makes the snapshot its own, with all its values. Its short old log is gone; the new one goes on after entry {index}.',
    },
    known: {
      say: '{leader} hears that {late} has everything up to entry {index}. From entry {next} on, it can send entries as usual.',
    },
    usual: {
      say: 'The next write reaches {actor} like any other. Snapshots are for servers that entries can’t help any more.',
    },
    tail: {
      say: '{other}’s replies keep getting lost. So {leader} doesn’t know what it has, and sends a snapshot up to entry {index}. {other} already has entry {has}.',
      ask: 'Ask: drop the whole log, or keep its end? Keep it: those entries may be committed thanks to this copy.',
    },
    stays: {
      say: '{actor}’s log has the snapshot’s last entry, {index}. So it keeps what comes after, entry {kept}, and drops only what came before.',
    },
    late: {
      say: 'The same snapshot again! {actor} has everything up to entry {known}, and just says yes. You can explain snapshots.',
    },
  },
};
