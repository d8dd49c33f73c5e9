/** The page about the format of recordings. */
export const traceFormatTexts = {
  intro:
    'A recording is a text file with one JSON object per line: first a header, then what each server does, in order. Write down what you have; the rest is simply not shown.',
  lines: 'The lines',
  /** Each kind of line. The examples are not translated. */
  kinds: {
    header: 'The first line: all servers. Add “voters” if not all of them vote.',
    state: 'Any change of a server. “state” has the fields that changed, with their new values.',
    recv: 'A message arrives, named by the id it was sent with. The changes it causes go into the same line.',
    send: 'A message is sent. Its id must be unique. Without any such line, no messages are shown.',
    timeout: 'The election timer of a server runs out.',
    clientRequest: 'A leader gets a command.',
    persist:
      'The current state of the server is on disk. Without any such line, everything is assumed to survive a crash.',
    apply: 'An entry is applied to the state machine. Or just raise lastApplied in “state”.',
    crash: 'A server crashes; “restart” has its full state when it is back.',
    drop: 'A message is lost. Messages that never arrive are shown as lost, too.',
    partition: 'The network is cut; also “cut” and “uncut” with from and to, and “heal”.',
    client:
      'A client sends a request. Later, “clientReturn” with the same client and op has a status (ok, fail, info) and a value.',
  },
  fields: 'The fields of “state”',
  fieldsText:
    'currentTerm, votedFor, role (follower, precandidate, candidate, leader), log (the terms of all entries) with cmds (their commands), or logDelta (from an index on), base (index and term of the last entry that a snapshot replaced), commitIndex, lastApplied, votesGranted, nextIndex, matchIndex, electionDeadline.',
  tips: 'Good to know',
  tipList: [
    'Write the line after the change, while you still hold the server’s lock.',
    'Times are in milliseconds, from any starting point. If each server writes its own file, merge the lines in order of t.',
    'Up to nine servers, 64 MB, eleven days.',
    'Errors in a file are reported with line and field.',
  ],
  recipes: 'A few lines to log with',
  recipe: 'Language',
  example: 'The smallest example',
  open: 'Open this example',
  copy: 'Copy',
  copied: 'Copied',
};
