import type { ChapterCaptions } from '../../chapter-text-loaders';

export const chapterCaptions = {
  tryIt: 'Let it run, and crash the coordinator whenever you like. Is there any moment when that’s harmless?',
  parts: {
    agree: 'All or nothing',
    no: 'One votes no',
    stuck: 'A dead coordinator',
    impatient: 'Tired of waiting',
  },
  steps: {
    'all-or-none': {
      say: 'Some writes, such as a bank transfer, span several servers, which must all commit or all abort. Here, the client asks all five to store x=5.',
      ask: 'Ask who has seen this at work. For example, an order, a payment, and a shipment must all happen, or none of them.',
    },
    ask: {
      say: 'In **two-phase commit**, {asks} is the **coordinator**. In the first phase, called prepare, it asks every participant whether it can commit.',
    },
    promise: {
      say: '{first} can, so it locks x, records that on disk, and votes yes. From now on, it has to wait for the coordinator’s decision.',
    },
    decided: {
      say: 'Every participant voted yes, so S1 logs “commit”. Once that’s on disk, the decision is final, even if no other server knows it yet.',
    },
    tell: {
      say: 'In the second phase, called commit, S1 announces its decision.',
    },
    done: {
      say: 'Each participant stores x=5 and releases its lock. After two rounds, every server has the same result.',
    },
    no: {
      say: 'This time {says} can’t commit, perhaps because its disk is full, so it votes no.',
      next: 'And the others?',
      ask: 'Ask what S2 should do now that it has voted yes, and how it finds out.',
    },
    'called-off': {
      say: 'A single no aborts the write everywhere. Raft needs only a majority, but here every participant has a veto.',
    },
    crash: {
      say: 'Every participant has voted yes again, but this time S1 crashes. What would you do if you were S2?',
      next: 'What S2 does',
      ask: 'Give the class a minute to find a way out for S2. Whatever they propose, ask what happens if S1 told another server the opposite.',
    },
    neither: {
      say: '{asks} can’t commit, because S1 may have aborted. It can’t abort, because S1 may have committed. All it can do is ask around.',
    },
    locked: {
      say: 'The others don’t know either, so they all stay prepared, with x locked. That’s why two-phase commit is called a **blocking** protocol.',
    },
    recover: { say: 'S1 restarts and finds no decision in its log, so it aborts the write.' },
    free: { say: 'Only S1’s return releases the locks. It had no decision in its log, so it aborted the write.' },
    impatient: { say: 'Why not just give up waiting? This time, {knows} alone receives “commit” before S1 crashes.' },
    torn: {
      say: '{gave} aborts, but {has} has committed. {gave} could have asked {has}. If no one knows, it has to wait. Paxos avoids that by replicating the decision.',
      ask: 'Have the class vote on whether to wait, possibly for hours, or risk an inconsistency. Then ask what their bank should do.',
    },
  },
} satisfies ChapterCaptions;
