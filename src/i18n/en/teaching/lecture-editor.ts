/** Lectures with a name: the list, the editor, and adding steps from other pages. */
import { formatInstant } from '../../format-numbers';

const minutes = (count: number) => `${count} min`;
const steps = (count: number) => `${count} ${count === 1 ? 'step' : 'steps'}`;

export const lectureEditorTexts = {
  title: 'Your lessons',
  about:
    'Your work is stored only in this browser, which may delete it after as little as a week without a visit. Save it as a file to keep it.',
  notKept: 'This browser keeps nothing: save your lectures as files before you close the page.',
  new: 'New lecture',
  open: 'Open a file',
  own: 'Type your own example',
  part: 'Part of a tour',
  split: 'Split it into its steps',
  /** A new lecture, until it gets a name. */
  unnamed: (number: number) => `Lecture ${number}`,
  copyOf: (name: string) => `${name} (copy)`,
  list: 'Lectures on this device',
  size: (count: number, planned: number) =>
    planned === 0 ? steps(count) : `${steps(count)}, ${minutes(planned)} planned`,
  edit: 'Edit',
  editOf: (name: string) => `Edit “${name}”`,
  present: 'Present',
  presentOf: (name: string) => `Present “${name}”`,
  more: (name: string) => `More for “${name}”`,
  duplicate: 'Duplicate',
  save: 'Save as a file',
  link: 'Copy link without notes',
  linkWithNotes: 'Copy link with notes',
  copied: 'The link is copied. It has no notes.',
  copiedWithNotes: 'The link is copied, with your notes.',
  notCopied: 'The browser did not let the page copy the link.',
  tooLong: 'This lecture is too long for a link. Save it as a file.',
  allSteps: 'All steps',
  remove: 'Delete',
  removed: (name: string) => `“${name}” is deleted.`,
  stepRemoved: 'The step is gone.',
  undo: 'Undo',
  faults: {
    notJson: 'This file is neither a lecture nor a run: it is not JSON.',
    notALecture: 'This file is no lecture and no run of Raftarium.',
    newer: 'This lecture was made by a newer version of Raftarium.',
    damaged: 'This link is damaged: a part of it is missing or was changed.',
    tooLong: 'This is too long to be a lecture.',
    invalid: (detail: string) => `This lecture cannot be read: ${detail}.`,
    nothing: 'This is no link to a step, challenge or run.',
    unknown: 'This link names a chapter, challenge or scenario that does not exist.',
    full: (most: number) => `A lecture has at most ${most} steps.`,
  },

  pageTitle: (name: string) => `${name} · Raftarium`,
  back: 'All lectures',
  gone: 'This lecture isn’t stored in this browser. If you saved it as a file, open the file from the Teach page.',
  name: 'Name',
  stepList: 'Steps, in the order you tell them',
  none: 'No steps yet. Add the first one below.',
  minutes: 'min',
  minutesOf: (step: number) => `Planned minutes for step ${step}`,
  earlier: (step: number) => `Move step ${step} up`,
  later: (step: number) => `Move step ${step} down`,
  placeOf: (count: number) => `Place, from 1 to ${count}`,
  move: 'Move',
  moved: (from: number, to: number) => `Step ${from} is step ${to} now.`,
  editStep: (step: number) => `Words and notes of step ${step}`,
  removeStep: (step: number) => `Remove step ${step}`,
  presentFrom: (step: number) => `Present from step ${step}`,
  unknownStep: 'This version of Raftarium does not have this step, so the lecture skips it.',
  caption: 'Caption',
  captionHint: 'Shown to everyone; empty: what you see above',
  notes: 'Your notes',
  notesHint: 'Only in the presenter window',
  challenge: 'Challenge',
  scenario: 'Your own example',
  faultyScenario: 'Its text has an error, so the lecture skips it.',
  textStep: 'Title or text',
  heading: 'Title',
  text: 'Text',
  changeCluster: 'Change the cluster',
  clusterChanged: 'The step is now an example of your own, which begins with these logs.',
  noTable: 'This cluster cannot be written as a table of logs. Change it in free play, and add that moment.',
  addQuestion: 'Add a question of your own',
  addText: 'Add a title or text',
  newTitle: 'A title',
  newQuestion: `S1: 1 1 1
S2: 1 2
S3: 1 2

? Can S1 win the next election?
- [ ] Yes
- [x] No

> S2 and S3 refuse: their last term is later.
S1 times out
`,
  /** @param protocol its name, if it is not Raft */
  run: (at: number, protocol = 'Run') => `${protocol} at ${formatInstant(at)}`,

  add: 'Add steps',
  whereNew: 'Where',
  atStart: 'At the beginning',
  afterStep: (step: number) => `After step ${step}`,
  atEnd: 'At the end',
  chapter: 'From a chapter',
  chooseChapter: 'Chapter',
  whole: 'All steps',
  addMarked: (count: number) => (count === 0 ? 'Choose steps' : `Add ${steps(count)}`),
  chooseChallenge: 'Challenge',
  variant: 'Variant',
  addChallenge: 'Add the challenge',
  linkLabel: 'Link to a run, step, challenge or lecture',
  addLink: 'Add',
  elsewhere:
    'Or choose “Add to a lecture” where you see something: in the menu of Play, of a chapter, or below a challenge.',

  /** On other pages. */
  addTo: 'Add to a lecture',
  what: 'What to add',
  thisStep: 'This step',
  wholeChapter: 'The whole chapter',
  thisMoment: (at: number) => `This moment, ${formatInstant(at)}`,
  allBookmarks: (count: number) => (count === 1 ? 'The bookmark' : `All ${count} bookmarks`),
  thisExample: 'This example, with all its steps',
  thisChallenge: 'This challenge',
  where: 'To which lecture?',
  toNew: 'A new lecture',
  added: (name: string, count: number) => `Added. “${name}” has ${steps(count)} now.`,
  goOn: 'Go on',
  recorded: 'A recording cannot be part of a lecture, because it has no link.',

  keys: {
    title: 'Keys',
    next: 'Next step',
    back: 'Step before',
    ends: 'First step, last step',
    lecture: 'Present this on a projector',
    help: 'These keys',
    search: 'Search',
  },
};
