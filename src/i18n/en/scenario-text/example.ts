/** The "Your own example" page: the editor, the clickable table, and the labels around the three questions. */
import type { EntryId } from '../../../engine/log-questions';
import { listOf } from './scenario-errors';
import { stepReadingTexts } from './step-reading';

const named = (entries: readonly EntryId[]) =>
  entries.length > 4
    ? `${entries.length} entries`
    : listOf(entries.map(({ index, term }) => `entry ${index} from term ${term}`));

export const exampleTexts = {
  title: 'Your own example',
  editor: 'Scenario text',
  leave: 'Press Tab to accept a suggestion, or to leave the editor if there isn’t one.',
  examples: 'Examples',
  own: 'My scenarios',
  manage: 'See all on the Teach page',
  outline: 'Parts',
  skip: { label: 'Skip this step', hint: 'The step is hidden, but its actions still run.', line: 'skip' },
  undo: 'Undo',
  unreadable: 'This link is broken or doesn’t contain a scenario. Check that you copied all of it.',
  backToExample: 'Back to your example',
  reading: stepReadingTexts,
  actions: {
    read: 'Read',
    play: 'Play the puzzle',
    translate: 'Insert labels for translation',
    download: 'Download',
    present: 'Present',
    save: 'Save',
    more: 'More',
    lecture: 'Add to a lecture',
    embed: 'Embed',
    class: 'Hold a class',
    storage: 'Your work is stored only in this browser, which may delete it. Choose Save to keep it as a file.',
    notes:
      'The saved file and the URL in the address bar include your notes. The reading view, copied links, embeds, and QR codes don’t.',
    notCopied: 'The link couldn’t be copied. You can copy it from the address bar, but that URL includes any notes.',
  },
  table: {
    name: 'Starting logs',
    hint: 'Select a server, an entry, or + to edit the table. Drag from one server to another to send a message.',
    server: (name: string) => `Change ${name}`,
    cell: (name: string, index: number, term: number) => `${name}, entry ${index} from term ${term}`,
    add: (name: string) => `Add an entry to ${name}`,
    term: (term: number) => `Term ${term}`,
    remove: 'Remove entry',
    removeRest: 'Remove this and later entries',
    commit: 'Committed up to here',
    uncommit: 'Uncommitted from here on',
    lead: 'Make it the leader',
    follow: 'Make it a follower',
    down: 'Mark as crashed',
    up: 'Mark as running',
  },
  /** Shown on a slide after a click has changed the logs. */
  whatIf: {
    winners: (names: readonly string[]) =>
      `With these logs, ${names.length === 0 ? 'no server' : listOf(names)} can win.`,
    safe: (index: number) => `Safe: up to entry ${index}.`,
    open: (entries: readonly EntryId[]) => `At risk: ${named(entries)}.`,
    doomed: (entries: readonly EntryId[]) => `Doomed: ${named(entries)}.`,
    leadsBack: 'Press Page Up to undo.',
  },
  answers: {
    title: 'Questions about these logs',
    why: 'Why?',
    reveal: 'Analyze these logs',
    searching: 'Searching…',
    stopped: 'You stopped the search.',
    failed: 'The search couldn’t run. Try again.',
    stop: 'Stop',
    again: 'Search again',
    playStory: 'Show how',
    story: 'How it can happen',
    playKept: 'See it survive',
    playLost: 'See it get lost',
    kept: (index: number, term: number) => `Entry ${index} from term ${term} survives`,
    lost: (index: number, term: number) => `Entry ${index} from term ${term} is lost`,
    ofTerm: (term: number) => `term ${term}`,
    noEntries: 'There are no entries yet.',
    aboutThisStep: 'This is about the logs at this step, not the starting table.',
    contradictory: 'There’s no answer, because these logs contradict each other.',
    pause: 'Pause and analyze the logs',
    messagesLost: 'These answers assume that messages in flight are lost.',
    outdated: 'Fix the highlighted line to update the picture and see the answers.',
    edit: 'Edit a copy of these logs',
  },
  grammar: {
    title: 'Syntax reference',
    /** The language of the lines that the editor suggests. */
    spelling: 'en' as 'en' | 'zh',
    lines: [
      ['S1: 1 1 2', 'A server and the terms of its entries. List three to nine servers, with any short names'],
      ['S2: 1:x=3 | 2, leader', 'An entry with a command. Entries to the left of the bar are committed'],
      ['…, term 5, voted for S2, down', 'A server’s current term, vote, and status'],
      ['servers 5\nfirst entry 11', 'Start with empty logs, or set the first index'],
      [
        'S1 times out\nS1 sends heartbeats\nwrite x=3 at S1\nread x at S1',
        'Run an action and deliver all the messages it causes',
      ],
      ['…, only to S2 S3\n…, until entry 3 commits', 'Limit who receives the messages, or stop early'],
      ['elect S5 by S3 S4\ncopy S1 to S2 up to entry 2', 'Elect a leader, or replicate its log'],
      [
        'crash S1\nrestart S1\ncut S1 S2 | S3\nheal\nwait 300 ms',
        'Cause failures and recover from them. Timers only run during a wait',
      ],
      ['with no-op\nwithout election-restriction', 'Turn an option on or a rule off'],
      ['> A caption', 'Start a step that plays the actions below it'],
      ['? A question\n- [ ] wrong\n- [x] right', 'Ask a multiple-choice question'],
    ],
    moreTitle: 'Timing, message loss, membership, and display',
    more: [
      ['S1 and S2 time out', 'Start two elections at once'],
      ['S1: 1 2, candidate', 'A candidate with vote requests in flight'],
      ['delay 10 ms\ndelay S1 to S3 90 ms', 'Set the latency of every link, or of one direction'],
      ['timeout S1 150 ms\ntimeout 150 to 300 ms\nheartbeat 50 ms', 'Set a timer to a fixed time or a random range'],
      ['wait until 400 ms\nwait until somebody leads', 'Run the timers until a given time or event'],
      ['…, until sent\ngo on until S2 hears', 'Spread one exchange over several steps'],
      [
        'cut S1 to S2\n…, replies lost\n…, answer lost',
        'Cut a link in one direction, drop the servers’ replies, or drop the response to the client',
      ],
      ['loss 20%\nduplication 20%', 'Drop or duplicate a percentage of messages'],
      ['hold S1 to S2\nrelease S1 to S2', 'Hold messages and deliver them later'],
      ['slow disk S3 400 ms\nwipe S3', 'Slow down a disk, or erase it'],
      ['transfer leadership to S2\npriority S2 3', 'Transfer leadership, or set a preferred leader'],
      ['retry at S2', 'Resend the client’s last unanswered request'],
      ['snapshot S1\nadd S4\nremove S3', 'Take a snapshot, or change the membership'],
      ['focus S1 client\nhide logs\nshow timers\nas ring', 'Choose what the picture shows from this step on'],
    ],
    note: 'You can also paste a table from slides or a spreadsheet. Press Ctrl+Space for suggestions.',
  },
};
