import { describe, expect, it } from 'vitest';
import { draftTexts } from '../../i18n/en/scenario-text/drafts';
import { previewOf } from './preview';
import {
  type SelectedStep,
  stepInText,
  withCaption,
  withoutStep,
  withStepAfter,
  withStepCutShort,
  withStepJoined,
} from './story-edits';

const MARK = '// ⚠ This step has changed. Check its caption.';

/** Selects the step whose caption begins with these words. */
function select(text: string, words: string) {
  const line = text.split('\n').findIndex((one) => one.startsWith(`> ${words}`)) + 1;
  const { preview } = previewOf(text);
  if (preview === null) throw new Error('The story has no preview.');
  const selected: SelectedStep = { text, preview, sceneLine: 1, line, texts: draftTexts };
  const place = stepInText(selected);
  if (!place?.step) throw new Error(`No step begins with “${words}”.`);
  return { selected, place, line, step: place.step };
}

function add(text: string, after: string, ...lines: string[]): string {
  const { selected, place } = select(text, after);
  const edited = withStepAfter(selected, place, lines);
  if (!edited.ok) throw new Error(edited.error.type);
  return edited.value.text;
}

function remove(text: string, words: string): string {
  const { selected, place, line } = select(text, words);
  return withoutStep(selected, place, line).text;
}

const STORY = `servers 5

> One wins.
elect S1

> A write. // Mine.
write x←1

> Three fails.
crash S3
`;

describe('a move in the middle of a story', () => {
  it('gets a draft caption, and leaves the later steps as they were typed', () => {
    expect(add(STORY, 'A write', 'crash S2')).toBe(STORY.replace('> Three', '> S2 crashes.\ncrash S2\n\n> Three'));
  });

  it('marks only the later steps that now do something else', () => {
    const edited = add(STORY, 'One wins', 'crash S2');
    expect(edited).toContain(`> A write. // Mine.\n${MARK}\nwrite x←1`);
    expect(edited).toContain('> Three fails.\ncrash S3');
  });

  it('doesn’t mark a write that only lands at a later index', () => {
    expect(add(STORY, 'One wins', 'write y←2')).not.toContain('⚠');
  });

  it('keeps a later line that no longer works, and the error points at it', () => {
    const edited = add(STORY, 'A write', 'crash S3');
    expect(edited.endsWith(`> Three fails.\n${MARK}\ncrash S3\n`)).toBe(true);
    expect(previewOf(edited).error?.line).toBe(14);
  });

  it('is refused if its own line can’t run', () => {
    const { selected, place } = select(STORY, 'Three');
    expect(withStepAfter(selected, place, ['crash S3']).ok).toBe(false);
  });

  it('extends a puzzle’s solution', () => {
    const puzzle = 'servers 3\n> Break it.\ngoal anything\n> Like this.\nS1 times out, only to S2\n';
    expect(add(puzzle, 'Like', 'S3 times out, only to S2')).toBe(`${puzzle}S3 times out, only to S2\n`);
  });

  it('stays above the next scene and its heading', () => {
    const edited = add(`${STORY}\n# Later\nscene\nservers 3\n> Again.\nelect S2\n`, 'Three', 'restart S3');
    expect(edited.indexOf('restart S3')).toBeLessThan(edited.indexOf('# Later'));
    expect(previewOf(edited).error).toBeNull();
  });
});

describe('deleting a step', () => {
  const SPLIT = `servers 3
> One wins.
elect S1
> One is cut off.
cut S1
> The write is stuck.
write x←1 at S1
`;

  it('marks a write that now commits, until its caption is edited or accepted', () => {
    const edited = remove(SPLIT, 'One is cut');
    expect(edited).toBe(`servers 3\n> One wins.\nelect S1\n> The write is stuck.\n${MARK}\nwrite x←1 at S1\n`);
    const { place, line } = select(edited, 'The write');
    expect(withCaption(edited, place, line).text).toBe(edited.replace(`${MARK}\n`, ''));
    expect(withCaption(edited, place, line, 'It\ncommits.').text).toContain('> It commits.\nwrite x←1');
  });

  it('undoes a move exactly', () => {
    expect(remove(add(STORY, 'A write', 'crash S2'), 'S2 crashes')).toBe(STORY);
  });
});

describe('joining two steps', () => {
  it('keeps the author’s words from both', () => {
    const { selected, line } = select(STORY.replace(' // Mine.', ''), 'Three');
    expect(withStepJoined(selected, line, 6).text).toContain('> A write. Three fails.\nwrite x←1\ncrash S3\n');
  });

  it('drafts one caption for two drafts', () => {
    const story = add(add('servers 5\n> One wins.\nelect S1\n', 'One', 'crash S2'), 'S2 crashes', 'crash S3');
    const { selected, line } = select(story, 'S3 crashes');
    expect(withStepJoined(selected, line, 5).text).toContain('> S2 and S3 crash.\ncrash S2\ncrash S3\n');
  });
});

describe('cutting a step short', () => {
  it('adds the suffix before a comment, and marks the author’s own caption', () => {
    const { selected, step } = select(STORY.replace('x←1', 'x←1 // why'), 'A write');
    const { text } = withStepCutShort(selected, step, { losesReplies: true });
    expect(text).toContain(`> A write. // Mine.\n${MARK}\nwrite x←1, replies lost // why\n`);
    expect(previewOf(text).error).toBeNull();
  });

  it('redrafts a draft, and a retry then gets its answer', () => {
    const { selected, step } = select(add('servers 3\n> One wins.\nelect S1\n', 'One wins', 'write x←1'), 'S1');
    const { text } = withStepCutShort(selected, step, { losesAnswer: true });
    expect(text).toMatch(/> .*answer never reaches the client\.\nwrite x←1, answer lost\n$/);
    expect(add(text, 'S1', 'retry at S1')).toMatch(/> The client retries at S1\. .* x←1 twice, but .* only once\./);
  });
});

it('a candidate that never hears back has fewer votes, and a later caption about it as leader is marked', () => {
  const story =
    'servers 5\n> One.\nS1 times out, only to S2\n> Two.\ncut S1 S2\n> Three.\nS3 times out, only to S4 S5\n';
  const elected = add(story, 'One', 'S1 asks S3 for its vote');
  const { selected, step } = select(elected, 'S1 wins');
  const { text } = withStepCutShort(selected, step, { losesReplies: true });
  expect(text).toContain('> S1 is a candidate in term 1, with two of five votes. S1 doesn’t hear back.');
  expect(text).toContain(`> Three.\n${MARK}`);
});
