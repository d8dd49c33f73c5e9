import type { ChapterCaptions } from '../../chapter-text-loaders';

export const chapterCaptions = {
  tryIt:
    'Write another value to another server, and crash as many as you like. Can you make them choose two different values?',
  parts: {
    choose: 'One value',
    late: 'Too late for another',
    duel: 'A duel',
    patience: 'A little patience',
    leader: 'One leader',
  },
  steps: {
    'one-value': {
      say: 'These servers have to agree on one value, for good. Anybody may suggest one, and anybody may crash. How would you begin?',
    },
    prepare: {
      say: '{asks} wants x=5, but keeps that to itself for now. It picks a number and asks: will you ignore everybody below {number}?',
      ask: 'Ask why S1 keeps its value to itself at first. The answer comes when S5 has to give up its own.',
    },
    promise: { say: 'They promise. Whoever comes with a number below {number} will be turned away.' },
    propose: { say: 'A majority has promised. Only now does {asks} say what it wants: x=5.' },
    chosen: {
      say: 'x=5 has been chosen since the third server accepted it, before S1 could know. Nothing can change that any more.',
    },
    crash: {
      say: 'Is that so? Again {holders} servers accept x=5, but {dead} crashes before it can count them. Nobody alive knows that it’s chosen.',
    },
    late: {
      say: '{late} has a client who wants x=7. It picks a higher number, {number}, and asks the others.',
      ask: 'Ask who knows that x=5 is chosen. Nobody alive does. Then ask how S5 is going to find out.',
    },
    report: { say: 'They promise, and each tells {late} what it has already accepted: x=5.' },
    adopt: {
      say: 'Of the accepted values that it hears of, {late} must propose the one with the highest number: x=5, whatever its client wants.',
    },
    again: {
      say: 'x=5 it is. Whoever comes later will find it too, because any two majorities share a server. That’s the heart of Paxos.',
    },
    rivals: {
      say: 'Now two at once: S1 wants 5, S5 wants 7. Each comes with a higher number and ruins the other’s round.',
      ask: 'Let it run without a word, until somebody asks when it will end.',
    },
    duel: {
      say: 'Number {number}, and still nothing is chosen. Nobody does anything wrong. It could go on for ever.',
    },
    patience: {
      say: 'The cure: whoever fails waits for a random time. {winner} gets its round through while the other one sleeps.',
      ask: 'Ask where they have seen this cure: two people who meet in a doorway, or two candidates in Raft.',
    },
    leader: {
      say: 'Even better: let one server do all the proposing. {leader} has asked once, for all values to come.',
    },
    slots: {
      say: 'Now each value takes a single round. One leader, a numbered list, majorities. Where have you seen that before?',
      ask: 'Let them name what this has in common with Raft. It is most of it.',
    },
  },
} satisfies ChapterCaptions;
