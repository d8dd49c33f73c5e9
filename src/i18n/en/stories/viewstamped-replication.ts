import type { ChapterCaptions } from '../../chapter-text-loaders';

export const chapterCaptions = {
  tryIt: 'Crash and restart the servers one at a time. Then crash three at once. What is the difference?',
  parts: {
    write: 'One write',
    view: 'The next view',
    memory: 'An empty memory',
    power: 'A power outage',
  },
  steps: {
    'next-in-line': {
      say: 'In Viewstamped Replication, the leader is called the **primary**. {primary} appends x=5 to its log and sends it to the **backups**.',
    },
    'in-memory': {
      say: '{backup} keeps it in memory and acknowledges it right away. A Raft follower would write it to disk first.',
    },
    done: {
      say: 'A majority has it, so {primary} tells the client that the write succeeded. {missed} missed it because of a broken link.',
      ask: 'Ask what’s on the disks now. Nothing is, because all of this happens in memory.',
    },
    crash: {
      say: 'Now {dead} crashes. There’s no election, because servers take turns as the primary. {next} is next in line, but it doesn’t have x=5.',
      ask: 'Ask who the next primary will be, and why it’s okay that S2 is behind. It can get the log from the others.',
    },
    call: { say: '{caller} times out and calls for a change to the next view, in which {next} is the primary.' },
    logs: {
      say: 'A view is like a term. The backups time out and start a **view change**. Once a majority agrees on view {view}, they send {next} their logs.',
    },
    best: {
      say: 'With logs from a majority, {next} adopts the most recent one, which includes x=5. In Raft, it would have needed that entry before it could win.',
    },
    kept: { say: 'The backups have copied that log too. {next} picks up where the old primary left off.' },
    blank: {
      say: '{back} restarts with an empty memory. It might contradict something it said before the crash, so it first asks the others for the state.',
      ask: 'Ask what could go wrong if S1 rejoined right away. It may have promised something that it has forgotten.',
    },
    told: { say: 'The others tell it the current view. The primary, {next}, also sends its log.' },
    recovered: {
      say: 'A majority has replied, and the primary has sent its log. Only now can {back} rejoin as a backup.',
    },
    'power-cut': {
      say: 'That works only if the others remember. After a power outage, all {count} servers ask each other for the state, but they’ve all lost it.',
      ask: 'Ask which server still has x=5. None does, and they can’t even agree to start over.',
    },
    'like-raft': {
      say: 'Each server waits for another, forever. To survive this, they’d need to keep their state on disk, as Raft’s servers do.',
    },
  },
} satisfies ChapterCaptions;
