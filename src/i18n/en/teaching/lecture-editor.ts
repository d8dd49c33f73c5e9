import { MAX_JSON_DEPTH } from '../../../engine/utils';
import { formatInstant } from '../../format-numbers';

const minutes = (count: number) => `${count} min`;
const steps = (count: number) => `${count} ${count === 1 ? 'step' : 'steps'}`;

export const lectureEditorTexts = {
  title: 'Your lectures',
  about:
    'Your work is stored only in this browser, which may delete it after as little as a week without a visit. Save it as a file to keep it.',
  notKept: 'This browser can’t store your work. Save your lectures as files before you close the page.',
  emptyInClass: (address: string) =>
    `No lectures are saved at ${address}. Your browser keeps work separately for each address, so a lecture that you made under “npm start” or on another site isn’t listed. Save it there as a file and choose “Open a file” here, or bring everything over in a backup.`,
  backup: 'A backup takes all your work to another browser or computer.',
  new: 'New lecture',
  open: 'Open a file',
  own: 'My scenarios',
  part: 'Part of a tour',
  split: 'Split into slides',
  unnamed: (number: number) => `Lecture ${number}`,
  copyOf: (name: string, number = 1) => `${name} (copy${number === 1 ? '' : ` ${number}`})`,
  fromBackup: (name: string) => `${name} (from a backup)`,
  backupLabel: 'From a backup',
  notPresented: '“Present your copy” opens your other copy. To use this one there, delete the other.',
  list: 'Lectures on this device',
  size: (count: number, planned: number) =>
    `${count} ${count === 1 ? 'slide' : 'slides'}${planned === 0 ? '' : `, ${minutes(planned)} planned`}`,
  changed: (when: string) => `Changed ${when}`,
  edit: 'Edit',
  editOf: (name: string) => `Edit “${name}”`,
  present: 'Present',
  presentOf: (name: string) => `Present “${name}”`,
  more: (name: string) => `More for “${name}”`,
  duplicate: 'Duplicate',
  save: 'Save as a file',
  link: 'Copy link without notes',
  linkWithNotes: 'Copy link with notes',
  copied: 'Link copied without your notes.',
  copiedWithNotes: 'Link copied with your notes.',
  notCopied: 'Couldn’t copy the link because the browser blocked access to the clipboard.',
  tooLong: 'This lecture is too long for a link. Save it as a file.',
  remove: 'Delete',
  removed: (name: string) => `Deleted “${name}”.`,
  stepRemoved: 'Step removed.',
  undo: 'Undo',
  faults: {
    notJson: ({ line, column }: { readonly line: number; readonly column: number }) =>
      `This file isn’t valid JSON at line ${line}, column ${column}, so it can’t be opened as a lecture or a run.`,
    comment: 'This file has a comment, which JSON doesn’t allow. Remove it and try again.',
    tooDeep: `This file’s JSON is nested more than ${MAX_JSON_DEPTH} levels deep, so it can’t be a lecture or a run.`,
    colorCodes: 'This file contains terminal color codes. Save it again with colors turned off.',
    notALecture:
      'This file isn’t a Raftarium lecture or run. If it’s a backup, choose “Open backup” on the Teach page.',
    newer: 'This lecture was made by a newer version of Raftarium.',
    damaged: 'This link is damaged. Part of it is missing or has been changed.',
    tooLong: 'This is too large to open as a lecture. A file can hold 8 million characters, and a link 200,000.',
    invalid: (detail: string) => `This lecture can’t be read: ${detail}.`,
    nothing: 'This isn’t a link to a step, prediction, or run.',
    unknown: 'This link points to a chapter, prediction, or scenario that doesn’t exist.',
    full: (most: number) => `A lecture can have at most ${most} steps.`,
  },

  pageTitle: (name: string) => `${name} · Raftarium`,
  back: 'All lectures',
  gone: 'This lecture isn’t stored in this browser. If you saved it as a file, open the file from the Teach page.',
  name: 'Name',
  stepList: 'Steps, in presentation order',
  none: 'No steps yet. Add the first one below.',
  minutes: 'min',
  minutesOf: (step: number) => `Planned minutes for step ${step}`,
  earlier: (step: number) => `Move step ${step} up`,
  later: (step: number) => `Move step ${step} down`,
  placeOf: (count: number) => `Position (1 to ${count})`,
  move: 'Move',
  moved: (from: number, to: number) => `Moved step ${from} to position ${to}.`,
  editStep: (step: number) => `Edit step ${step}`,
  removeStep: (step: number) => `Remove step ${step}`,
  presentFrom: (step: number) => `Present from step ${step}`,
  unknownStep: 'This version of Raftarium doesn’t have this step, so its slide has no picture.',
  caption: 'Caption',
  captionHint: 'Shown to everyone. Leave it blank to use the original.',
  notes: 'Your notes',
  notesHint: 'Shown only in the presenter window',
  hasNotes: 'With your notes',
  question: 'Question',
  challenge: 'Prediction',
  scenario: 'Your scenario',
  scenarios: {
    about: 'They’re added in the order that you check them. If you edit one later, this lecture gets the change too.',
    all: 'All scenarios',
    add: (count: number) =>
      count === 0 ? 'Choose scenarios' : `Add ${count} ${count === 1 ? 'scenario' : 'scenarios'}`,
    added: (count: number) => `Added ${count} ${count === 1 ? 'scenario' : 'scenarios'} to the list above.`,
    faulty: 'This scenario has an error, so the lecture shows its last working version.',
    faultyCount: (count: number) => (count === 1 ? 'A scenario has an error' : `${count} scenarios have errors`),
    copy: 'Scenario, only in this lecture',
    open: 'Open in the editor',
    needsEditor:
      'Only a plain question can be edited here. Choose “Open in the editor,” which tells you when an action makes a caption untrue.',
  },
  faultyScenario: 'This scenario has an error, so its slide has no picture.',
  textStep: 'Text slide',
  heading: 'Title',
  text: 'Text',
  changeCluster: 'Change the cluster',
  clusterChanged: 'This step is now an editable scenario that starts with the same logs.',
  noTable:
    'This cluster can’t be described by a table of logs. Change it in the sandbox, and then add that moment to the lecture.',
  addQuestion: 'Add your own question',
  addText: 'Add a text slide',
  newTitle: 'Untitled slide',
  newQuestion: `S1: 1 1 1
S2: 1 2
S3: 1 2

? Can S1 win the next election?
- [ ] Yes
- [x] No

> S2 and S3 would vote no, because their logs end in a higher term.
`,
  /** @param protocol the protocol's name, if it isn't Raft */
  run: (at: number, protocol = 'Run') => `${protocol} at ${formatInstant(at)}`,

  slide: {
    title: 'Edit slide',
    showNotes: 'Show notes',
    notesOnScreen: 'Anyone who can see this window can read them now',
    addAfter: 'Add a text slide after this one',
    addedTitle: 'Title of the new slide',
    about: (name: string) => `Changes are saved to “${name}”, which you’ll find on the Teach page.`,
    aboutScenario: 'The caption and notes are saved to your scenario, so they change in every lecture that has it.',
    aboutTitle: 'This is your scenario’s title, so it changes in every lecture that has the scenario.',
    outdated:
      'This scenario has changed since you opened the lecture, so your edit wasn’t saved. Reload this page and try again.',
    faulty:
      'This slide’s scenario has an error, so your edit wasn’t saved. Fix the error in the editor, and then try again.',
    unreadable: 'The scenario can’t hold this text, so it wasn’t saved. Check that it isn’t too long.',
    generated: 'This slide can’t be edited on its own, because it’s generated from other steps or from a prediction.',
    reworded: (caption: string) =>
      `In your saved copy, this caption has been changed to “${caption}”. Save again to replace it with yours.`,
    renoted: (notes: string) =>
      `In your saved copy, this slide’s notes have been changed to “${notes}”. Save again to replace them.`,
    gone: 'This slide isn’t in your saved copy. If you try again, your version of the lecture will be saved as a separate copy.',
    save: 'Save',
    unsaved: 'You’ve changed this slide. Do you want to save your changes?',
    discard: 'Discard changes',
    remove: 'Remove slide',
    whole: 'Edit the whole lecture',
  },

  add: 'Add steps',
  whereNew: 'Where',
  atStart: 'At the beginning',
  afterStep: (step: number) => `After step ${step}`,
  atEnd: 'At the end',
  chapter: 'From a chapter',
  whole: 'All steps',
  addMarked: (count: number) => (count === 0 ? 'Choose steps' : `Add ${steps(count)}`),
  chooseChallenge: 'Prediction',
  variant: 'Variant',
  addChallenge: 'Add the prediction',
  linkLabel: 'Link to a run, step, prediction, or lecture',
  addLink: 'Add',
  elsewhere: 'You can also choose “Add to a lecture” in the sandbox, in a chapter, or in a prediction.',

  /** The "Add to a lecture" form, which other pages offer. */
  addTo: 'Add to a lecture',
  what: 'What to add',
  thisStep: 'This step',
  wholeChapter: 'The whole chapter',
  thisMoment: (at: number) => `This moment, ${formatInstant(at)}`,
  allBookmarks: (count: number) => (count === 1 ? 'The bookmark' : `All ${count} bookmarks`),
  thisExample: 'Every step of this scenario',
  thisChallenge: 'This prediction',
  where: 'Which lecture?',
  toNew: 'A new lecture',
  added: (name: string) => `Added to “${name}”.`,
  goOn: 'Continue',
  recorded: 'A recording can’t be added to a lecture, because it can’t be stored in a link.',

  keys: {
    title: 'Keyboard shortcuts',
    next: 'Next step',
    back: 'Previous step',
    ends: 'First or last step',
    lecture: 'Present this on a projector',
    help: 'Show these shortcuts',
    search: 'Search',
  },
};
