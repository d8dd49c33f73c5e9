import type { ChapterCaptions } from '../../chapter-text-loaders';

export const chapterCaptions = {
  tryIt: 'Let it run, and crash the coordinator whenever you like. Is there a good moment?',
  parts: {
    agree: 'All or none',
    no: 'One says no',
    stuck: 'The coordinator crashes',
    impatient: 'Tired of waiting',
  },
  steps: {
    'all-or-none': {
      say: 'Money leaves one bank and arrives at another: both, or neither. So all of these servers store x=5, or none does. But how?',
      ask: 'Ask who knows this from work: an order, a payment and a parcel, and either all three happen or none.',
    },
    ask: { say: '{asks} is the coordinator. It asks all the others: can you do it?' },
    promise: {
      say: '{first} can. It writes its promise to disk, locks x and says yes. From now on it has to wait for the decision.',
    },
    decided: {
      say: 'All {all} have said yes, so S1 writes down: commit. Once that is on disk, it is settled, even if nobody else knows yet.',
    },
    tell: { say: 'The second phase: S1 tells everybody to commit.' },
    done: { say: 'Everybody has stored x=5 and released the lock. It took two rounds, and they all did the same.' },
    no: {
      say: 'Once more. This time {says} can’t do it. Perhaps its disk is full.',
      next: 'And the others?',
      ask: 'Ask what S2 should do with its promise now, and how it finds out.',
    },
    'called-off': { say: 'One no is enough. The others had promised, but now they drop it. Nobody has x=5.' },
    crash: {
      say: 'Everybody has said yes again. And at this very moment, S1 crashes. What would you do, if you were S2?',
      next: 'What S2 does',
      ask: 'Give them a minute to free S2. Whatever they propose, ask: and if S1 has told somebody the opposite?',
    },
    neither: {
      say: 'Store x=5? Perhaps S1 called it off. Drop it? Perhaps S1 told somebody to store it. {asks} can ask the others, but they know no more.',
    },
    locked: {
      say: 'If one of them knew, it would tell the others. Nobody does, so x stays locked. That’s why this protocol is called blocking.',
    },
    recover: { say: 'S1 is back and reads its log. There is no decision in it, so it calls the whole thing off.' },
    free: { say: 'The locks are released. Nobody did anything wrong, and yet they all had to wait for one.' },
    impatient: {
      say: 'Again. {knows} hears “commit” before S1 crashes. The other {others} wait. What if they lose patience?',
    },
    torn: {
      say: '{gave} drops it, but {has} has stored it. So wait, or let several servers remember the decision, with Paxos.',
      ask: 'Let them vote: wait, perhaps for hours, or risk this? Then ask what their bank should do.',
    },
  },
} satisfies ChapterCaptions;
