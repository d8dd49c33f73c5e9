import { expect, test } from 'vitest';
import { SCENARIO_LIMITS, type ScenarioError } from '../../engine/scenario-text';
import { draftTexts } from '../../i18n/en/scenario-text/drafts';
import { previewOf } from './preview';
import { editingOf, type StoryEditing } from './step-editing';

/** Selects the text's last step. `result` is the text after an edit, or the reason why it was refused. */
function lastStepOf(text: string) {
  const { preview, error: fault } = previewOf(text);
  if (!preview || fault) throw new Error(JSON.stringify(fault));
  const seen: { result?: string | ScenarioError } = {};
  const editing = editingOf(
    { text, preview, step: preview.steps[preview.steps.length - 1], fault, texts: draftTexts },
    {
      onEdit: (edit) => Object.assign(seen, { result: edit.text }),
      onRefused: (result) => Object.assign(seen, { result }),
    },
  ) as StoryEditing;
  return Object.assign(seen, { editing });
}

const STORY = 'servers 3\nelect S1\n> A write.\nwrite x=1';
const EDITS: Readonly<Record<string, (editing: StoryEditing) => void>> = {
  'a move': ({ makeMove }) => makeMove?.([{ type: 'crash', server: 2 }]),
  'a label': ({ labels }) => labels?.set({ type: 'server', id: 1 }, 'Here'),
  'a choice': ({ choose }) => choose('logs', false),
  'a skip': ({ skip }) => skip?.(),
};

test.each(Object.keys(EDITS))('%s is refused if the text is at a limit', (name) => {
  const other = `${STORY}\nscene\n`;
  const padding = {
    lines: '//\n'.repeat(SCENARIO_LIMITS.lines - 9),
    characters: `${'/'.repeat(SCENARIO_LIMITS.characters - other.length - STORY.length - 1)}\n`,
  };
  for (const [limit, comments] of Object.entries(padding)) {
    const step = lastStepOf(comments + other + STORY);
    EDITS[name](step.editing);
    expect(step.result).toMatchObject({ type: 'limit', limit });
  }
});

test('a move is refused if only its caption doesn’t fit', () => {
  const room = '\n\n>\ncrash S2\n'.length;
  const step = lastStepOf(`${'/'.repeat(SCENARIO_LIMITS.characters - STORY.length - 1 - room)}\n${STORY}`);
  EDITS['a move'](step.editing);
  expect(step.result).toMatchObject({ limit: 'characters' });
});

test.each([
  ['write x=1', 'S1 S2 S3'],
  ['write x=1, only to S2', 'S1 S2'],
  ['write x=1, until S2 hears', ''],
  ['write x=1\nheal', ''],
  ['write x=1, not sent\nwait 200 ms', ''],
  ['write x=1, held for S3', 'S1 S2'],
])('after %j, Hold is offered for “%s”', (lines, names) => {
  const holds = lastStepOf(`servers 3\nelect S1\n> One.\n${lines}`).editing.findHolds();
  expect(holds.map(({ to }) => to).join(' ')).toBe(names);
});

test.each(['', 'show tallies\n', 'hide tallies\n'])('a question’s tallies can be switched after %j', (before) => {
  const text = `${STORY}\n${before}? Committed?\n- [x] Yes\n- [ ] No`;
  const off = lastStepOf(text);
  expect(off.editing.isChosen('tallies')).toBe(false);
  off.editing.choose('tallies', true);
  const on = lastStepOf(off.result as string);
  expect(on.editing.isChosen('tallies')).toBe(true);
  on.editing.choose('tallies', false);
  expect(on.result).toBe(text);
});
