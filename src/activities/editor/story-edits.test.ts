import { describe, expect, it } from 'vitest';
import { draftTexts } from '../../i18n/en/scenario-text/drafts';
import { checkWords, type Revision, withNewWords } from './changed-steps';
import { previewOf } from './preview';
import { editingOf, type StoryEditing } from './step-editing';
import { stepInText } from './step-lines';
import { withStepAfter } from './story-edits';
import { EMPTY_RECORD } from './words-record';

const MARK = '// ⚠ This step has changed. Check its caption.';

const lineOf = (text: string, words: string) => text.split('\n').findIndex((one) => one.includes(`> ${words}`)) + 1;
const opened = (text: string) => ({ text, record: withNewWords(EMPTY_RECORD, text, draftTexts) });
const checked = (text: string, revision: Revision) => checkWords(opened(text).record, revision, draftTexts)?.text ?? '';

/** Selects the step whose caption begins with these words, and returns the text after an edit of it. */
function edit(text: string, words: string, change: (editing: StoryEditing) => void): string {
  const { preview, error: fault } = previewOf(text);
  const step = preview?.steps.find(({ line }) => line === lineOf(text, words));
  if (!preview || !step) throw new Error(`No step begins with “${words}”.`);
  let result = text;
  const editing = editingOf(
    { text, preview, step, fault, texts: draftTexts },
    {
      onEdit: (revision) => {
        result = checked(text, revision);
      },
      onRefused: ({ type }) => expect.unreachable(type),
    },
  );
  change(editing as StoryEditing);
  return result;
}

function add(text: string, after: string, ...lines: string[]): string {
  const place = stepInText(text, 1, lineOf(text, after));
  const edited = place && withStepAfter(text, place, lines);
  if (!edited?.ok) throw new Error(edited?.error.type);
  return checked(text, edited.value);
}

const remove = (text: string, words: string) => edit(text, words, (step) => step.remove?.());
const join = (text: string, words: string) => edit(text, words, (step) => step.join?.());
const loseReplies = (text: string, words: string) => edit(text, words, (step) => step.loseReplies?.());
const recaption = (text: string, words: string, caption?: string) =>
  edit(text, words, (step) => step.caption?.set(caption));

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
    expect(edited.endsWith('> Three fails.\ncrash S3\n')).toBe(true);
    expect(previewOf(edited).error?.line).toBe(13);
  });

  it('is refused if its own line can’t run', () => {
    expect(() => add(STORY, 'Three', 'crash S3')).toThrow('down');
  });

  it('can go above a step that adds a server', () => {
    const story = 'servers 3\nwith no-op\n> One wins.\nS1 times out\n> Four joins.\nadd S4\n';
    expect(add(story, 'One wins', 'write x←1')).toContain('write x←1\n> Four joins.');
  });

  it('stays above the next step’s comment and the scene’s buttons', () => {
    const story = 'servers 3\n> One.\nelect S1\n// About two.\n> Two.\ncrash S2\nbutton "Heal": heal\n';
    expect(add(story, 'One', 'crash S3')).toContain('crash S3\n// About two.\n> Two.');
    expect(add(story, 'Two', 'crash S3')).toContain('crash S3\nbutton');
  });

  it('isn’t offered between an invitation and its action', () => {
    edit('servers 3\n> Crash it.\ninvite crash\n> Down.\ncrash S1', 'Crash it', (step) =>
      expect(step.makeMove).toBeUndefined(),
    );
  });

  it('extends a puzzle’s solution', () => {
    const puzzle = 'servers 3\n> Break it.\ngoal anything\n> Like this.\nS1 times out, only to S2\n';
    expect(add(puzzle, 'Like', 'S3 times out, only to S2')).toBe(
      `${puzzle.replace('this.', `this.\n${MARK}`)}S3 times out, only to S2\n`,
    );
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
    expect(recaption(edited, 'The write')).toBe(edited.replace(`${MARK}\n`, ''));
    expect(recaption(edited, 'The write', 'It\ncommits.')).toContain('> It commits.\nwrite x←1');
  });

  it('leaves the scene’s lines and the next step’s comment', () => {
    const kept = ['button "Heal": heal', 'figure ring', '// About three.'];
    const story = [
      'servers 3',
      '> One.',
      'elect S1',
      '> Two.',
      'crash S2',
      'note Gone.',
      ...kept,
      '> Three.',
      'crash S3',
    ];
    expect(remove(story.join('\n'), 'Two').replace(`${MARK}\n`, '')).toBe(story.toSpliced(3, 3).join('\n'));
  });

  it('undoes a move exactly', () => {
    expect(remove(add(STORY, 'A write', 'crash S2'), 'S2 crashes')).toBe(STORY);
  });
});

describe('joining two steps', () => {
  it('keeps the author’s words from both', () => {
    expect(join(STORY.replace(' // Mine.', ''), 'Three')).toContain('> A write. Three fails.\nwrite x←1\ncrash S3\n');
  });

  it('keeps list numbers and notes out of the caption', () => {
    const story = 'servers 3\n1. > One. // note First.\nelect S1\n2. > Two. // note Second.\ncrash S2';
    expect(join(story, 'Two')).toBe('servers 3\n1. > One. Two. // note First.\nelect S1\n// note Second.\ncrash S2');
  });

  it('drafts one caption for two drafts', () => {
    const story = add(add('servers 5\n> One wins.\nelect S1\n', 'One', 'crash S2'), 'S2 crashes', 'crash S3');
    expect(join(story, 'S3 crashes')).toContain('> S2 and S3 crash.\ncrash S2\ncrash S3\n');
  });
});

describe('cutting a step short', () => {
  it('adds the suffix before a comment, and marks the author’s own caption', () => {
    const text = loseReplies(STORY.replace('x←1', 'x←1 // why'), 'A write');
    expect(text).toContain(`> A write. // Mine.\n${MARK}\nwrite x←1, replies lost // why\n`);
    expect(previewOf(text).error).toBeNull();
  });

  it('writes the suffix once, in the line’s language', () => {
    const story = '甲: 1, leader\n乙: 1\n丙: 1\n> Hand over.\ntransfer leadership to 乙\n> Again.\n丙 超时\n';
    expect(loseReplies(loseReplies(story, 'Hand over'), 'Hand over')).toContain('to 乙, replies lost\n');
    expect(loseReplies(story, 'Again')).toContain('丙 超时，回复丢失\n');
  });

  it('redrafts a draft, and a retry then gets its answer', () => {
    const story = add('servers 3\n> One wins.\nelect S1\n', 'One wins', 'write x←1');
    const text = edit(story, 'S1', (step) => step.loseAnswer?.());
    expect(text).toMatch(/> .*answer never reaches the client\.\nwrite x←1, answer lost\n$/);
    expect(add(text, 'S1', 'retry at S1')).toMatch(/> The client retries at S1\. .* x←1 twice, but .* only once\./);
  });
});

it('a candidate that never hears back has fewer votes, and a later caption about it as leader is marked', () => {
  const story =
    'servers 5\n> One.\nS1 times out, only to S2\n> Two.\ncut S1 S2\n> Three.\nS3 times out, only to S4 S5\n';
  const elected = add(story, 'One', 'S1 asks S3 for its vote');
  const text = loseReplies(elected, 'S1 wins');
  expect(text).toContain('> S1 is a candidate in term 1, with two of five votes. S1 doesn’t hear back.');
  expect(text).toContain(`> Three.\n${MARK}`);
});

it('editing a caption keeps the author’s own comments', () => {
  const story = 'servers 3\n> One. // note Slowly.\n// ⚠ Ask the class first.\nelect S1';
  expect(recaption(story, 'One', 'Two.')).toBe(story.replace('One.', 'Two.'));
});

describe('typing', () => {
  const type = (old: ReturnType<typeof opened>, from: string, to: string, cursor?: number) =>
    checkWords(old.record, { text: old.text.replace(from, to), cursor }, draftTexts) ?? old;
  const START = 'servers 3\n> One.\nelect S1\n> Stored.\nwrite x←1 at S1, only to S2\n> Down.\ncrash S1\n';

  it('redrafts our captions', () => {
    const story = opened(add(START, 'Down', 'S3 times out'));
    expect(story.text).not.toContain('S3 wins');
    expect(type(story, 'only to S2', 'only to S3').text).toContain('> S3 wins term 2');
  });

  it('marks the author’s, until the step is back to what it was', () => {
    const story = opened(`${START}> S3 can’t win.\nS3 times out\n`);
    const changed = type(story, 'only to S2', 'only to S3');
    expect(changed.text).toContain(`> S3 can’t win.\n${MARK}`);
    expect(type(changed, 'only to S3', 'only to S2').text).toBe(story.text);
  });

  it('compares with the last text that compiled', () => {
    const story = opened(`${START}> S3 can’t win.\nS3 times out\n`);
    const broken = type(story, 'elect S1', 'elect S1\nrestart S2');
    expect(previewOf(broken.text).error).not.toBeNull();
    expect(type(broken, '\nrestart S2', '').text).toBe(story.text);
  });

  it('doesn’t mark a caption whose actions are still being typed', () => {
    const story = type(
      type(opened(START), 'crash S1\n', 'crash S1\n> Back.\n', 9),
      'Back.\n',
      'Back.\nrestart S1\n',
      10,
    );
    expect(story.text).toBe(`${START}> Back.\nrestart S1\n`);
  });

  it('marks a caption that names an index that has moved, and a question whose answer has changed', () => {
    const story =
      'servers 3\n> One.\nelect S1\n> Entry 1 commits.\nwrite x←1\n? Who wins?\n- [x] S2\n- [ ] S3\n> See.\nS2 times out\n';
    expect(add(story, 'One', 'write y←2')).toContain(`> Entry 1 commits.\n${MARK}`);
    expect(type(opened(story), 'S2 times', 'S3 times').text).toContain(`? Who wins?\n${MARK}`);
  });
});

describe('a late message', () => {
  const story = 'servers 3\nelect S1\n\n> Start.\n';
  const written = add(story, 'Start', 'write x←1 at S1');
  const held = edit(written, 'S1', ({ findHolds }) =>
    findHolds()
      .find(({ to }) => to === 'S2')
      ?.hold(),
  );

  it('is held by a suffix, and the draft says so', () => {
    expect(held).toContain('The message from S1 to S2 is delayed.\nwrite x←1 at S1, held for S2\n');
    edit(held, 'S1', ({ findHolds }) => expect(findHolds().map(({ to }) => to)).toEqual(['S1', 'S3']));
  });

  it('is released in a step of its own', () => {
    edit(written, 'S1', ({ releases }) => expect(releases).toEqual([]));
    expect(edit(held, 'S1', ({ releases }) => releases[0].release())).toMatch(
      /> The delayed message from S1 to S2 arrives\..*\nrelease S1 to S2\n$/,
    );
  });
});

describe('renaming a server', () => {
  const rename = (text: string, name: string) => edit(text, 'One wins', (step) => step.rename?.(3, name));
  const story = add(STORY.replace('Three fails', 'S3 fails'), 'S3 fails', 'restart S3');

  it('redrafts our captions, and marks only the author’s that use the old name', () => {
    expect(rename(story, 'Cy')).toBe(
      story
        .replace('servers 5', 'servers S1 S2 Cy S4 S5')
        .replace('crash S3', `${MARK}\ncrash Cy`)
        .replace('> S3 restarts.\nrestart S3', '> Cy restarts.\nrestart Cy'),
    );
  });

  it('doesn’t mark a caption just because its draft would change', () => {
    expect(rename(STORY, 'Cy')).not.toContain(MARK);
  });

  it('changes what a label points at, and marks its step if its words use the old name', () => {
    const labeled = STORY.replace('x←1\n', 'x←1\npoint at S3 to S1 "From S3"\n');
    expect(rename(labeled, 'Cy')).toContain(`${MARK}\nwrite x←1\npoint at Cy to S1 "From S3"`);
  });

  it('keeps the mark through later edits', () => {
    expect(add(rename(story, 'Cy'), 'One wins', 'write y←2')).toContain(`> S3 fails.\n${MARK}`);
  });
});

describe('a label', () => {
  const entry = { type: 'entry', server: 2, index: 1 } as const;
  const label = (text: string, words: string) => edit(text, 'A write', (step) => step.labels?.set(entry, words));
  const labeled = label(STORY, 'It’s "mine"');

  it('is written below its step’s actions, and is edited and removed there', () => {
    expect(labeled).toBe(STORY.replace('x←1\n', 'x←1\npoint at S2 entry 1 "It’s \\"mine\\""\n'));
    expect(label(labeled.replace('""\n', '"" // Why.\n'), '')).toContain('x←1\npoint at S2 entry 1 // Why.\n');
    expect(edit(labeled, 'A write', (step) => step.labels?.remove(entry))).toBe(STORY);
    expect(remove(labeled, 'A write')).not.toContain('point at');
  });

  it('is marked when its step changes, even below a draft caption', () => {
    const drafted = add('servers 3\n\n> One wins.\nelect S1\n', 'One wins', 'write x←1');
    const caption = drafted.split('\n')[5].slice(2);
    const text = edit(drafted, caption, (step) => step.labels?.set(entry, 'Mine'));
    expect(text).not.toContain(MARK);
    const changed = loseReplies(text, caption);
    expect(changed).not.toContain(caption);
    expect(changed).toContain(MARK);
  });

  it('is marked when another entry takes its index', () => {
    const text = 'servers 3\n\n> One wins.\nelect S1\n\n> A write.\nwrite x←1\n\n> Look.\npoint at S2 entry 1 "Mine"\n';
    expect(add(text, 'One wins', 'write y←2')).toContain(`> Look.\n${MARK}`);
  });
});

describe('the picture’s menu', () => {
  const choose = (text: string, ...choice: Parameters<StoryEditing['choose']>) =>
    edit(text, 'A write', (step) => step.choose(...choice));

  it('writes a line for the whole scene, and takes it back', () => {
    const hidden = choose(choose(STORY, 'terms', false), 'ring', true);
    expect(hidden).toBe(STORY.replace('servers 5\n', 'servers 5\nhide terms\nas ring\n'));
    expect(choose(choose(hidden, 'terms', true), 'ring', false)).toBe(STORY);
    expect(choose(STORY, 'timers', true)).toContain('servers 5\nshow timers\n');
  });

  it('overrides the author’s own line where that decides', () => {
    const text = STORY.replace('elect S1', 'elect S1\nhide logs terms');
    expect(choose(text, 'logs', true)).toContain('hide logs terms\nshow logs\n');
  });
});
