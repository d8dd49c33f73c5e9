/** The editor: its menus, the clickable table, and the labels around the three questions. */
import type { EntryId } from '../../../engine/log-questions';
import { listOf } from './scenario-errors';
import { stepReadingTexts } from './step-reading';
import { syntaxReferenceTexts } from './syntax-reference';

const named = (entries: readonly EntryId[]) =>
  entries.length > 4
    ? `${entries.length} entries`
    : listOf(entries.map(({ index, term }) => `entry ${index} from term ${term}`));

export const editorTexts = {
  title: 'Editor',
  editor: 'Scenario text',
  leave: 'Press Tab to accept a suggestion, or to leave the text if there isn’t one.',
  errors: 'Errors',
  text: 'Text',
  syntax: 'Syntax',
  examples: 'Examples',
  ask: 'Ask about these logs',
  blank: {
    label: (servers: number) => `New scenario with ${servers} servers`,
    line: (servers: number) => `servers ${servers}`,
  },
  untitled: 'Untitled scenario',
  own: 'My scenarios',
  titleField: 'Title',
  fromBackup: (title: string) => `${title} (from a backup)`,
  backupLabel: 'From a backup',
  original: {
    isKept: (title: string) => `You replaced the whole text, so this is a new scenario. “${title}” hasn’t changed.`,
    replace: 'Replace the original',
    keepBoth: 'Keep both',
  },
  outline: 'Parts',
  skip: { label: 'Skip this step', line: 'skip' },
  step: {
    name: 'Selected step',
    place: (number: number, count: number) => `Step ${number} of ${count}`,
    hint: 'Drag from one server to another to send a message, or choose a server under “More for this step” (⋯).',
    menu: 'More for this step',
    remove: 'Delete this step',
    join: 'Join with the step before',
    loseReplies: 'Lose the replies',
    loseAnswer: 'Lose the answer to the client',
    retry: 'Retry the write',
    fails: (problem: string) => `This step no longer works. ${problem}`,
    failsLater: 'A later step no longer works, so the story stops there.',
    show: 'Show it',
  },
  caption: {
    label: 'Caption',
    edit: 'Edit the caption',
    empty: 'Add a caption',
    changed: (draft: string) =>
      `This step has changed, so check its caption.${draft && ` A new draft says, “${draft}”`}`,
    accept: 'Keep the caption',
    redraft: 'Use the draft',
  },
  undo: 'Undo',
  redo: 'Redo',
  unreadable: 'This link is broken or doesn’t contain a scenario. Check that you copied all of it.',
  notHere: 'That scenario isn’t saved in this browser. To send one to somebody else, use Share.',
  backToExample: 'Back to your scenario',
  reading: stepReadingTexts,
  actions: {
    read: 'Read',
    play: 'Play the puzzle',
    translate: 'Insert labels for translation',
    present: 'Present',
    share: 'Share',
    save: 'Save as a file',
    menu: 'Menu',
    lecture: 'Add to a lecture',
    class: 'Hold a class',
    storage:
      'Your work is stored only in this browser, which may delete it. To keep it, save it as a file from the menu.',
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
    outdated: 'Fix the highlighted lines to update the picture and see the answers.',
    edit: 'Edit a copy of these logs',
  },
  grammar: syntaxReferenceTexts,
};
