import type { ProtocolChallengeTexts } from '../../challenge-text-loaders';

export const challengeTexts = {
  'who-promises': {
    ask: {
      ask: '{early} has reached some of them with number {before}. Now {late} asks everybody to ignore all numbers below {number}.',
    },
    parts: { promise: 'Who promises' },
    why: {
      low: '{number} is below {before}, so whoever has promised {before} says no. That includes {early}. The others have no reason to.',
      high: '{number} is the highest number so far. So everybody promises, also those who had promised {before}.',
    },
    rule: 'A server promises every number that is higher than all it has promised before, and refuses lower ones.',
    change: { ask: 'The same, but promises don’t count' },
  },
  'which-value': {
    ask: {
      ask: '{first} wanted {old}. By now {dead} are down, and {late} has a client who wants {wanted}. Look at the disks.',
    },
    parts: { chosen: 'Which value will be chosen' },
    why: {
      seen: '{holder} has accepted {old}, and {late} can’t do without its promise. So {late} has to finish {old}, whatever its client wants.',
      unseen:
        'Only {first} and {holder} had accepted {old}: no majority, and both are down. The others know nothing of it, so {wanted} it is.',
      few: 'Two servers of five are no majority. Nothing can be chosen until another one comes back.',
    },
    rule: 'Once a majority has promised, a proposer must take the accepted value with the highest number they name. Only if there is none may it propose its own.',
    change: { ask: 'The same, but nobody looks for older values' },
  },
  'close-race': {
    ask: {
      ask: '{early} has just proposed {one}. {late} asks with a higher number for {other}, and cannot hear {early}. All messages are equally fast.',
    },
    parts: { chosen: 'Which value will be chosen' },
    why: {
      overtaken:
        'The higher number arrived first, so the others turned {one} away. Only {early} had accepted it, and {late} can’t hear {early}. So it was free to propose {other}.',
      first: '{one} was accepted first, so {late} had to propose it, too. It was told so along with the promises.',
    },
    rule: 'A server accepts a proposal unless it has promised a higher number. With each later promise, it tells what it has accepted.',
    change: { ask: 'Crash {early} right now' },
  },
  'what-is-kept': {
    ask: {
      ask: '{leader} led, and has just crashed. The disks show how far its writes had come.',
    },
    parts: { kept: 'Which writes will the next leader keep' },
    why: {
      reached:
        'The next leader asks a majority what they have accepted, and one of them has {second}. So it finishes that write.',
      alone:
        'Nobody but {leader} ever had {second}, so the next leader can’t know of it. Its client never got an answer.',
      hole: 'Each slot is decided by itself, so {third} stays without {second}. Nobody alive has {second}, and the gap is filled with nothing. A Raft log has no gaps.',
    },
    rule: 'A new leader asks a majority what they have accepted, finishes that slot by slot, and fills the gaps with nothing.',
    change: { ask: 'The same, but nobody looks for older values' },
  },
} satisfies ProtocolChallengeTexts;
