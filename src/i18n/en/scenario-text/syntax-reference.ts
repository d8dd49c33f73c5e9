/** The editor's syntax reference. `llms.txt` is built from its `rules`, `lines`, and `suffixes`. */
export const syntaxReferenceTexts = {
  title: 'Syntax reference',
  /** The language of the lines that the editor suggests. */
  spelling: 'en' as 'en' | 'zh',
  copy: 'Copy for a chat assistant',
  copied: 'Copied',
  rules: [
    'A caption comes before its actions.',
    'The simulator decides outcomes. Votes, commits, and stepping down aren’t actions, so describe them in captions.',
    'Timers run only during a wait. Otherwise, no server times out or sends heartbeats unless a line says so, even after a restart or a heal.',
  ],
  lines: [
    ['servers 5\nservers A B C', 'Start with empty followers, either S1 to S5 or with your own one-word names'],
    [
      'S1: 1 1 | 2:x=3, leader\nS2: 1, term 5, voted for S3\nS3: 1, down',
      'Or list three to nine logs. Each number is an entry’s term. The server knows that entries before the bar are committed. Nobody leads unless a row says so',
    ],
    [
      'with no-op\nwith pre-vote\nwith check-quorum\nwithout election-restriction\nwithout own-term-rule',
      'Before any action, turn an option on or a rule off. To list the rules, run “npx raftarium ask --help”',
    ],
    [
      '> Caption\n? Question\n- [ ] Wrong\n- [x] Right',
      'A caption or a multiple-choice question starts a step. The actions below a question play in the step after it',
    ],
    [
      'S1 times out\nS3 times out 4 times',
      'Play a whole election, one term above the server’s own, even if it has missed a term. It may lose, and a winner goes on to send heartbeats. A leader can’t time out, even a stale one',
    ],
    ['S1 and S2 time out', 'Start two elections at once. One usually wins'],
    [
      'elect S1\nelect S5 by S3 S4',
      'Time out until elected. Nothing is replicated, not even a no-op, until the next heartbeat or write. It’s an error if the server can’t win',
    ],
    [
      'S1 sends heartbeats',
      'A leader repairs logs, spreads its term and commit index, or discovers a higher term and steps down. Entries past the end of its log stay until a new entry conflicts with them',
    ],
    [
      'write x=1 at S1\nwrite x++ at S1',
      'Replicate one command, and commit it if a majority stores it. Followers usually learn of the commit only with the next heartbeat or write. A follower redirects the client to the leader',
    ],
    ['read x at S1', 'The leader answers only with a majority and a committed entry from its own term, so write first'],
    ['retry at S2', 'Resend the client’s unanswered request'],
    ['copy S1 to S2 up to entry 2', 'Replicate part of the leader’s log'],
    [
      'crash S1 S2\nrestart S1',
      'A server restarts as a follower, with its log, term, and vote. It has to relearn what’s committed',
    ],
    ['cut S1 S2 | S3\ncut between S1 and S3\nheal', 'Partition the network, break one link, or restore everything'],
    ['cut S1 to S2\nrepair S1 to S2', 'Break or repair one direction of a link. S2 can still reach S1'],
    ['isolate S1\nrejoin S1', 'Disconnect one server. A cut-off leader still thinks it leads'],
    ['hold S1 to S2\nrelease S1 to S2', 'Delay every message in one direction, and deliver them later'],
    [
      'wait 300 ms\nwait until somebody leads',
      'Run every timer. Any number of elections can follow. If the winner matters, make that server time out instead',
    ],
    ['add S4\nremove S3', 'Change the membership, after the leader commits a write'],
    ['snapshot S1', 'Compact the entries that S1 knows are committed'],
    ['transfer leadership to S2', 'The leader hands over'],
    [
      'point at S2 "Hasn’t heard yet"\npoint at S3 entry 1\npoint at S2 to S1 "This reply is lost"',
      'Below a step’s actions, single out a server, an entry, a message from this step, or the client (“point at client”). A step can have three, each with up to 60 characters',
    ],
    ['> A majority has the entry.\nposter', 'A figure opens on this step. It can’t follow a question'],
  ],
  suffixesTitle: 'Suffixes for a timeout, heartbeat, write, or read',
  suffixes: [
    [
      ', sent only to S2 S3\n, not sent',
      'Nothing is sent to the other servers, which catch up with the leader’s next heartbeat or write. Use this before a crash to leave an entry half replicated',
    ],
    [', only to S2 S3\n, only to nobody', 'The same, but the messages to the other servers are drawn as lost'],
    [
      ', held for S2',
      'Only this action’s messages to S2 wait, until “release S1 to S2” or just “release”. Later messages overtake them. To delay the replies, name the action’s own server',
    ],
    [', replies lost', 'The servers’ replies are lost'],
    [', answer lost', 'The reply to the client is lost'],
    [', from client 2', 'A second client asks'],
    [
      ', until S2 hears\n, until S2 answers\n, until entry 3 commits',
      'Stop early. Messages in flight arrive during later actions, or at the line “go on”',
    ],
  ],
  moreTitle: 'Sites, timing, message loss, and display',
  more: [
    ['S1: 1 2, candidate', 'A candidate with vote requests in flight'],
    ['first entry 11', 'Set the index of each row’s first entry'],
    [
      'site Ohio: S1 S2\nround trip Ohio Oregon 50 ms',
      'Put the servers in data centers. A site’s name stands for its servers, as in “crash Ohio”. To grow a site, write “add S6 to Ohio”',
    ],
    ['delay 10 ms\ndelay S1 to S3 90 ms', 'Set the latency of every link, or of one direction'],
    ['timeout S1 150 ms\ntimeout 150 to 300 ms\nheartbeat 50 ms', 'Set a timer to a fixed time or a random range'],
    ['wait until 400 ms', 'Run the timers until a given time'],
    ['S1 times out, until sent\ngo on until S2 hears', 'Spread one exchange over several steps'],
    ['loss 20%\nduplication 20%', 'Drop or duplicate a percentage of messages'],
    ['slow disk S3 400 ms\nwipe S3', 'Slow down a disk, or erase it'],
    ['priority S2 3', 'Set a preferred leader'],
    ['focus S1 client\nfocus all', 'Draw only these servers, from this step on'],
    ['hide logs\nshow timers', 'Hide or show terms, logs, tallies, timers, messages, and more, from this step on'],
    ['as ring\nas rows\nas roles', 'Arrange the servers in a ring, beside their logs, or by role'],
    ['about S1 S2, entry 2', 'Highlight these in this step, instead of what its caption names'],
    ['note Ask the class first.', 'Add a speaker note to this step. Shared links leave it out'],
  ],
  note: 'You can also paste a table from slides or a spreadsheet. Press Ctrl+Space for suggestions.',
};
