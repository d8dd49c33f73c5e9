import type { ChapterCaptions } from '../../chapter-text-loaders';

export const chapterCaptions = {
  tryIt: 'Crash and restart one server after the other. Then crash three at once. What is the difference?',
  parts: {
    write: 'One write',
    view: 'The next view',
    memory: 'An empty memory',
    power: 'A power cut',
  },
  steps: {
    'next-in-line': {
      say: '{primary} leads; here that’s called the primary. It puts x=5 next in line and sends it to its backups.',
    },
    'in-memory': {
      say: '{backup} keeps it in memory and confirms at once. Raft would write it to disk first.',
    },
    done: {
      say: 'A majority has it, so {primary} tells the client: done. {missed} missed it, as a cable is broken.',
      ask: 'Ask what is on the disks by now. Nothing: all of this happens in memory.',
    },
    crash: {
      say: 'Now {dead} crashes. Nobody has to be elected: {next} is next in line. But it doesn’t know x=5.',
      ask: 'Ask who will lead next, and why S2 is not too far behind for that. It can get the log from the others.',
    },
    call: { say: '{caller} has heard nothing for a while. It calls for the next view, in which {next} leads.' },
    logs: { say: 'A majority wants view {view}. So they send {next} their logs.' },
    best: {
      say: '{next} takes over the latest log, and x=5 with it. In Raft, it wouldn’t have got a vote without that.',
    },
    kept: { say: 'The others have copied that log, too. {next} goes on where the old primary stopped.' },
    blank: {
      say: '{back} is back, and its memory is empty. It may not take part yet: it could break its own promises.',
      ask: 'Ask what could go wrong if S1 took part at once. It may have promised something that it has forgotten.',
    },
    told: { say: 'The others tell it which view this is. {next}, the primary, adds its log.' },
    recovered: {
      say: 'A majority has answered, {next} among them. {back} has the log again, and is a backup now.',
    },
    'power-cut': {
      say: 'Another cluster, after a power cut. All {count} ask each other what they knew, and nobody knows anything.',
      ask: 'Ask which of the servers still knows x=5. None, and they can’t even agree to start anew.',
    },
    'like-raft': {
      say: 'Raft’s disks would have saved it. Otherwise they are close: views are terms, and the primary is the leader.',
    },
  },
} satisfies ChapterCaptions;
