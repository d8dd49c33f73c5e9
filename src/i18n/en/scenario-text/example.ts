/** "Your own example": the editor, the table to click, and what stands around the three questions. */
import type { EntryId } from '../../../engine/log-questions';
import { listOf } from './scenario-errors';

const named = (entries: readonly EntryId[]) =>
  entries.length > 4
    ? `${entries.length} entries`
    : listOf(entries.map(({ index, term }) => `entry ${index} of term ${term}`));

export const exampleTexts = {
  title: 'Your own example',
  editor: 'The text of your example',
  leave: 'Tab leaves the editor, unless it has a suggestion to take.',
  examples: 'Examples',
  undo: 'Undo',
  unreadable: 'This link is damaged, or its run was not written as text.',
  impossible: 'Raft cannot get to this table. It runs all the same, and may break what Raft promises.',
  backToExample: 'Back to your example',
  actions: {
    present: 'Present',
    save: 'Save',
    more: 'More',
    lecture: 'Add to a lecture',
    handout: 'Print a handout',
    slides: 'Slides as PDF',
    embed: 'Embed it',
    notCopied: 'The browser did not let the page copy the link. It is in the address bar.',
  },
  downloads: {
    title: 'Download as',
    png: 'PNG',
    gif: 'GIF',
    video: 'Video',
    cancel: 'Cancel',
    failed: 'The browser could not make the file.',
  },
  table: {
    hint: 'Choose a server, an entry or + to change the table.',
    server: (name: string) => `Change ${name}`,
    cell: (name: string, index: number, term: number) => `${name}, entry ${index} of term ${term}`,
    add: (name: string) => `Give ${name} one more entry`,
    term: (term: number) => `Term ${term}`,
    remove: 'Remove it',
    removeRest: 'Remove it, and all after it',
    commit: 'Committed up to here',
    uncommit: 'Not committed from here on',
    lead: 'Make it the leader',
    follow: 'Make it a follower',
    down: 'It is down',
    up: 'It is up',
  },
  /** On a slide, after a click has changed the logs. */
  whatIf: {
    winners: (names: readonly string[]) => `With these logs, ${names.length === 0 ? 'nobody' : listOf(names)} can win.`,
    safe: (index: number) => `Safe: up to entry ${index}.`,
    open: (entries: readonly EntryId[]) => `Open: ${named(entries)}.`,
    doomed: (entries: readonly EntryId[]) => `Doomed: ${named(entries)}.`,
    leadsBack: 'PageUp leads back.',
  },
  answers: {
    title: 'Questions about these logs',
    reveal: 'Show what these logs tell',
    searching: 'Searching…',
    stopped: 'You stopped the search.',
    failed: 'The search could not run.',
    stop: 'Stop',
    again: 'Search again',
    playStory: 'Play the story',
    story: 'How it can happen',
    playKept: 'It stays',
    playLost: 'It is lost',
    kept: (index: number, term: number) => `Entry ${index} of term ${term} stays`,
    lost: (index: number, term: number) => `Entry ${index} of term ${term} is lost`,
    ofTerm: (term: number) => `term ${term}`,
    noEntries: 'There are no entries yet.',
    contradictory: 'That cannot be said: these logs contradict each other.',
    pause: 'Pause, and ask about that instant',
    messagesLost: 'Messages under way count as lost.',
    cutsIgnored: 'The network is cut. These answers are for when it has healed.',
    outdated: 'This picture is of your text before the error. Mend the marked line to get answers.',
    edit: 'Edit these logs as your own example',
  },
  grammar: {
    title: 'What you can write',
    /** Of the lines that the editor suggests. */
    spelling: 'en' as 'en' | 'zh',
    lines: [
      ['S1: 1 1 2', 'A server, and the terms of its entries. Three to nine, with any short names'],
      ['S2: 1:x=3 | 2, leader', 'An entry with its command. Left of the bar is committed'],
      ['…, term 5, voted for S2, down', 'More about a server'],
      ['servers 5\nfirst entry 11', 'Empty servers; the first index'],
      [
        'S1 times out\nS1 sends heartbeats\nwrite x=3 at S1\nread x at S1',
        'This happens, and all that follows from it',
      ],
      ['…, only to S2 S3\n…, until entry 3 commits', 'Only so far'],
      ['elect S5 by S3 S4\ncopy S1 to S2 up to entry 2', 'It gets to lead; they get its log'],
      [
        'crash S1\nrestart S1\ncut S1 S2 | S3\nheal\nwait 300 ms',
        'Trouble, and its end. Timers run only while you wait',
      ],
      ['with no-op\nwithout election-restriction', 'An option on, a rule off'],
      ['> A sentence', 'Begins a step, which shows the lines below it'],
      ['? A question\n- [ ] wrong\n- [x] right', 'A step that asks'],
    ],
    moreTitle: 'Time, losses, members, and the view',
    more: [
      ['S1 and S2 time out', 'At the same instant'],
      ['S1: 1 2, candidate', 'Its requests for votes are on their way'],
      ['delay 10 ms\ndelay S1 to S3 90 ms', 'How long every message takes; in this direction'],
      ['timeout S1 150 ms\ntimeout 150 to 300 ms\nheartbeat 50 ms', 'Exactly this long, or at random in this range'],
      ['wait until 400 ms\nwait until somebody leads', 'Timers run until then'],
      ['…, until sent\ngo on until S2 hears', 'One exchange in several steps'],
      [
        'cut S1 to S2\n…, replies lost\n…, answer lost',
        'One direction is cut; the servers’ replies or the client’s answer get lost',
      ],
      ['retry at S2', 'The client asks again'],
      ['snapshot S1\nadd S4\nremove S3', 'A snapshot; the leader changes the members'],
      ['focus S1 client\nhide logs\nshow timers\nas ring', 'What the picture shows, from this step on'],
    ],
    note: 'You can also paste a table from slides or a spreadsheet. Ctrl+Space suggests how a line can go on.',
  },
};
