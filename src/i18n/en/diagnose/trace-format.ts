/** The page about the format of recordings. */
export const traceFormatTexts = {
  intro:
    'A recording is a text file with one JSON object per line: first a header, then what each server does, in order. Record whatever you have. Anything you leave out just won’t be shown.',
  lines: 'Line types',
  /** Each kind of line. The examples are not translated. */
  kinds: {
    header: 'The first line lists all the servers. Add “voters” if not all of them vote.',
    state: 'A server’s state changes. “state” contains the fields that changed, with their new values.',
    recv: 'A message arrives, identified by the ID it was sent with. The changes it causes go on the same line.',
    send: 'A message is sent. Its ID must be unique. Without these lines, no messages are shown.',
    timeout: 'A server’s election timer runs out.',
    clientRequest: 'A leader gets a command.',
    persist: 'The server’s current state is on disk. Without these lines, everything is assumed to survive a crash.',
    apply: 'An entry is applied to the state machine. You can also just increase lastApplied in “state”.',
    crash: 'A server crashes. When it comes back, a “restart” line gives its full state.',
    drop: 'A message is lost. Messages that never arrive are shown as lost, too.',
    partition:
      'The network is partitioned. Use “cut” and “uncut” with from and to for single links, and “heal” to restore everything.',
    client:
      'A client sends a request. Later, “clientReturn” with the same client and op has a status (ok, fail, info) and a value.',
  },
  fields: 'The fields of “state”',
  fieldsText:
    'currentTerm, votedFor, role (follower, precandidate, candidate, leader), log (the terms of all entries) with cmds (their commands), or logDelta (starting at a given index), base (index and term of the last entry that a snapshot replaced), commitIndex, lastApplied, votesGranted, nextIndex, matchIndex, electionDeadline.',
  tips: 'Good to know',
  tipList: [
    'Write the line after the change, while you still hold the server’s lock.',
    'Times are in milliseconds, from any starting point. If each server writes its own file, merge the lines in order of t.',
    'A recording is limited to nine servers, 64 MB, and 11 days.',
    'Errors in a file are reported with their line number and field.',
  ],
  recipes: 'Logging snippets',
  recipe: 'Language',
  example: 'A minimal example',
  open: 'Open this example',
};
