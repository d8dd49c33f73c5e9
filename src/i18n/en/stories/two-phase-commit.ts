import type { ChapterCaptions } from '../../chapter-text-loaders';

export const chapterCaptions = {
  tryIt: 'Let it run, and crash the coordinator whenever you like. Is there any moment when that’s harmless?',
  parts: {
    agree: 'All or nothing',
    no: 'One votes no',
    stuck: 'The coordinator crashes',
    impatient: 'Tired of waiting',
  },
  steps: {
    'all-or-none': {
      say: 'In a bank transfer, servers with different accounts must all commit or all abort. Here, each server’s share of the work is to store x=5. How can they agree?',
      ask: 'Ask who has seen this at work. For example, an order, a payment, and a shipment must all happen, or none of them.',
    },
    ask: {
      say: '{asks} is the coordinator. In the first phase, called prepare, it asks every participant whether it can commit.',
    },
    promise: {
      say: '{first} can, so it locks x, records its vote on disk, and votes yes. Now it has to wait for the decision.',
    },
    decided: {
      say: 'All {all} participants voted yes, so S1 logs “commit”. Once that’s on disk, the decision is final, even if no other server knows yet.',
    },
    tell: { say: 'In the second phase, called commit, S1 tells every participant its decision.' },
    done: {
      say: 'Every participant has stored x=5 and released its lock. After two rounds, they all have the same result.',
    },
    no: {
      say: 'Let’s try again. This time {says} can’t commit, perhaps because its disk is full.',
      next: 'And the others?',
      ask: 'Ask what S2 should do now that it has voted yes, and how it finds out.',
    },
    'called-off': {
      say: 'A single no aborts the write, so no server has x=5. Raft needs only a majority, but here every participant has a veto.',
    },
    crash: {
      say: 'Every participant has voted yes again, but this time S1 crashes. What would you do if you were S2?',
      next: 'What S2 does',
      ask: 'Give the class a minute to find a way out for S2. Whatever they propose, ask what happens if S1 told another server the opposite.',
    },
    neither: {
      say: '{asks} can’t commit, because S1 may have aborted. It can’t abort, because S1 may have committed. It can ask the others, but they don’t know either.',
    },
    locked: {
      say: 'If one of them knew, it would tell the others. None of them does, so x stays locked. That’s why this is called a blocking protocol.',
    },
    recover: { say: 'S1 restarts and finds no decision in its log, so it aborts the write.' },
    free: {
      say: 'The locks are released. Every server followed the rules, but they all had to wait for the coordinator.',
    },
    impatient: {
      say: 'This time, {knows} receives “commit” before S1 crashes. The other {others} are left waiting. What if they give up?',
    },
    torn: {
      say: '{gave} aborts, but {has} has already committed. The only safe options are to wait or to replicate the decision with a protocol like Paxos.',
      ask: 'Have the class vote on whether to wait, possibly for hours, or risk an inconsistency. Then ask what their bank should do.',
    },
  },
} satisfies ChapterCaptions;
