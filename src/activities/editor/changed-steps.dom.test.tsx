/** The drafts and marks in a saved scenario depend on its text, and not on how the text got there. */
import * as fc from 'fast-check';
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, describe, expect, test } from 'vitest';
import { linesOf, SCENARIO_LIMITS } from '../../engine/scenario-text';
import { isMarkLine, isTitleMarkLine, MARK_LINES } from '../../engine/scenario-text/syntax/mark-lines';
import { draftTexts as texts } from '../../i18n/en/scenario-text/drafts';
import { draftTexts as chinese } from '../../i18n/zh/scenario-text/drafts';
import { scenarioOfRun } from '../../steps/drafts/run-scenario';
import { updateHistoryState } from '../../store/address/url-writer';
import { enableReactAct } from '../../testing/react-act';
import { ms, testRun } from '../../testing/runs/simulator-test-helpers';
import { runsOf } from '../../testing/seeded-sample';
import { openFigure } from './figure-outcome';
import { previewOf } from './preview';
import { idOfKey, savedTexts, saveText } from './saved-texts';
import { editingOf, type StoryEditing } from './step-editing';
import { type EditorText, useEditorText } from './useEditorText';

enableReactAct();

const tabs = new Set<Tab>();
function reset(): void {
  for (const tab of tabs) tab.close();
  localStorage.clear();
  history.replaceState(null, '', '#');
}
afterEach(reset);

/** An editor with the oldest saved scenario. */
class Tab {
  draft = null as unknown as EditorText;
  private readonly root = createRoot(document.createElement('div'));

  constructor(language = texts) {
    const link = { id: idOfKey(savedTexts()[0].key), text: null, run: null };
    const Editor = () => {
      this.draft = useEditorText(link, '', language);
      return null;
    };
    updateHistoryState({ text: undefined, original: undefined });
    act(() => this.root.render(<Editor />));
    tabs.add(this);
    this.moveTo(1);
  }

  get text(): string {
    return this.draft.text;
  }

  /** The words that the marks are below. */
  get marked(): string[] {
    const lines = linesOf(this.text);
    return lines.flatMap((line, i) => (isMarkLine(line) || isTitleMarkLine(line) ? lines[i - 1].slice(2) : []));
  }

  lineOf = (words: string) => linesOf(this.text).findIndex((line) => line.includes(words)) + 1;
  moveTo = (line: number) => act(() => void this.draft.settle(line));
  setText = (text: string) => act(() => this.draft.type(text, false));

  /** Types a change, and then moves the cursor to a line, which is the first by default. */
  type(from: string | RegExp, to: string, cursor?: string): void {
    expect(this.text).toMatch(from);
    this.setText(this.text.replace(from, to));
    this.moveTo(cursor ? this.lineOf(cursor) : 1);
  }

  replaceOriginal(text: string): void {
    act(() => this.draft.type(text, true));
    this.moveTo(1);
    act(() => this.draft.settleOriginal(true));
  }

  /** Selects the step that has these words, and edits it in the picture. */
  click(words: string, edit: (editing: StoryEditing) => unknown): void {
    const { text } = this;
    const { preview, error: fault } = previewOf(text);
    const step = preview?.steps.findLast(({ line }) => line !== null && line <= this.lineOf(words));
    if (!preview || !step) throw new Error(`No step has “${words}”.`);
    const onRefused = () => expect.unreachable();
    const editing = editingOf(
      { text, preview, step, fault, texts },
      { onEdit: (one) => this.draft.replace(one, 1), onRefused },
    );
    act(() => void edit(editing as StoryEditing));
  }

  close(): void {
    act(() => this.root.unmount());
    tabs.delete(this);
  }

  reload(): Tab {
    this.close();
    return new Tab();
  }
}

function open(text: string): Tab {
  saveText(text, null);
  return new Tab();
}

const tellOtherTabs = () => act(() => void window.dispatchEvent(new StorageEvent('storage', { key: null })));

const STORY = `servers 3

> One wins.
elect S1

> Everyone stores the write.
write x←1 at S1

> S3 crashes.
crash S3
`;

describe('a mark', () => {
  test('appears when a line is added to a step that already had its words', () => {
    const tab = open(STORY);
    tab.type('write x', 'isolate S1\nwrite x', 'write x');
    expect(tab.marked).toEqual(['Everyone stores the write.']);
  });

  test('doesn’t appear in a new step until the cursor has left it once, even after a reload', () => {
    let tab = open(STORY);
    tab.type(/$/, '> Mine.\n', 'Mine');
    tab.type(/$/, 'restart S3\n', 'restart S3');
    updateHistoryState({ line: tab.lineOf('Mine') });
    tab.type(/$/, 'write y←2\n', 'write y');
    tab.moveTo(1);
    expect(tab.marked).toEqual([]);
    tab = tab.reload();
    tab.type(/$/, 'crash S2\n', 'crash S2');
    expect(tab.marked).toEqual(['Mine.']);
  });

  test.each([
    ['a later step is broken', 'crash S3', 'crash S3\ncrash S3'],
    ['a suffix is half typed', 'crash S3', 'crash S3\nS1 sends heartbeats, repl'],
    ['an earlier step is broken', 'elect S1', 'elect S1\nrestart S1'],
  ])('appears if %s during the change, and the page is reloaded', (_, whole, broken) => {
    let tab = open(STORY);
    tab.type(whole, broken);
    tab.type('x←1 at S1', 'x←1 at S1, only to S2');
    tab = tab.reload();
    tab.type(broken, whole);
    expect(tab.marked).toEqual(['Everyone stores the write.']);
  });

  test('goes away when the change is typed back after a reload', () => {
    const first = open(STORY);
    first.type('at S1', 'at S1, only to S2');
    const tab = first.reload();
    tab.type(', only to S2', '');
    expect(tab.text).toBe(STORY);
  });

  test('stays away once it’s deleted, until the step changes again', () => {
    const tab = open(STORY);
    tab.type('at S1', 'at S1, only to S2');
    tab.type(`${MARK_LINES.en.step}\n`, '');
    tab.type('One wins', 'S1 wins');
    expect(tab.marked).toEqual([]);
    tab.type(', only to S2', '');
    expect(tab.marked).toEqual(['Everyone stores the write.']);
  });

  test('goes away when its caption is retyped', () => {
    const tab = open(STORY);
    tab.type('at S1', 'at S1, only to S2');
    tab.type('Everyone stores', 'S2 stores', 'write x');
    expect(tab.marked).toEqual([]);
  });

  test('that came with the text stays until the author removes it', () => {
    const tab = open(STORY.replace('elect S1', `${MARK_LINES.zh.step}\nelect S1`));
    tab.type('crash S3', 'crash S2');
    expect(tab.reload().marked).toEqual(['One wins.']);
  });

  test('appears in an edited copy that replaces its original, whose drafts are rewritten', () => {
    const tab = open(STORY);
    tab.replaceOriginal(STORY.replace('at S1', 'at S1, only to S2').replace('crash S3', 'crash S2'));
    expect([tab.marked, savedTexts().length]).toEqual([['Everyone stores the write.'], 1]);
    expect(tab.text).toContain('> S2 crashes.');
  });

  test('appears on a step that’s cut and pasted where it does something else', () => {
    const tab = open(STORY);
    const step = '> Everyone stores the write.\nwrite x←1 at S1\n';
    tab.type(step, '');
    tab.type(/$/, step);
    expect(tab.marked).toEqual(['Everyone stores the write.']);
  });

  test('appears on the right one of two steps with the same caption', () => {
    const tab = open(`${STORY}> Again.\nwrite y←1\n> Again.\nwrite z←1\n`);
    tab.type('> Again.\nwrite y←1\n', '');
    expect(tab.marked).toEqual([]);
    tab.type('z←1', 'z←1, replies lost');
    expect(tab.marked).toEqual(['Again.']);
  });
});

describe('a label that turns false is marked', () => {
  const LABEL = 'point at S1 entry 1 "Not committed yet"';
  const LABELED = `servers 3\n> One wins.\nelect S1\n> Sent.\nwrite x←1, replies lost\n${LABEL}\n> Beat.\nS1 sends heartbeats\n`;

  test('after a join with the heartbeat that commits its entry', () => {
    const tab = open(LABELED);
    tab.click('Beat', (step) => step.join?.());
    expect(tab.marked).toEqual(['Sent. Beat.']);
  });

  test('after a change to an earlier step, until it’s reworded, whatever becomes of the caption', () => {
    const tab = open(LABELED.replace(LABEL, `>\nisolate S3\n${LABEL}`));
    tab.type('Sent.\nwrite x←1, replies lost', 'Committed.\nwrite x←1');
    expect(tab.marked).toContain('');
    tab.click('isolate', (step) => step.caption?.set('Cut off.'));
    expect(tab.marked).toContain('Cut off.');
    tab.type('Not committed yet', 'Committed');
    expect(tab.marked).not.toContain('Cut off.');
  });
});

describe('a converted run', () => {
  function openConverted(): Tab {
    const put = {
      type: 'clientRequest',
      client: 1,
      operation: { type: 'put', key: 'x', value: '1' },
      to: null,
    } as const;
    const run = testRun({
      servers: 3,
      actions: [
        [20, { type: 'expireTimer', server: 1 }],
        [200, put],
        [400, { type: 'crash', server: 1 }],
        [401, put],
      ],
    });
    const made = scenarioOfRun(run, ms(1500), texts);
    openFigure(made.ok ? made : expect.fail(made.message));
    return new Tab();
  }

  test('gets a renamed server’s name in its title and in every draft, and loses no words', () => {
    const tab = openConverted();
    const wordsOf = (text: string) => linesOf(text).filter((line) => /^[>#]/.test(line));
    const before = wordsOf(tab.text);
    expect(before.join()).toMatch(/^# S1.*The client has been retrying/);
    for (const id of [1, 2, 3]) tab.click('> ', (step) => step.rename?.(id, `n${id}`));
    expect(wordsOf(tab.text)).toEqual(before.map((line) => line.replace(/S(\d)/g, 'n$1')));
    expect(tab.marked).toEqual([]);
  });

  test('gets a new title once the step that it was about is deleted', () => {
    const tab = openConverted();
    tab.type(/> [^\n]*\ncrash S1[\s\S]*/, '');
    expect(tab.text).toMatch(/^# (?!.*crash)/);
    expect(tab.marked).toEqual([]);
  });
});

describe('the author’s title', () => {
  test('is marked while the step that it’s about is gone, and can be kept', () => {
    const tab = open(`# Losing a follower\n${STORY}`);
    tab.type('x←1 at S1', 'x←1 at S1, only to S2');
    expect(tab.marked).not.toContain('Losing a follower');
    tab.click('crash S3', (step) => step.remove?.());
    expect(tab.marked).toContain('Losing a follower');
    tab.type(`${MARK_LINES.en.title}\n`, '');
    expect(tab.reload().marked).not.toContain('Losing a follower');
  });

  test('is marked if it uses a server’s old name', () => {
    const tab = open(`# S3 fails\n${STORY}`);
    tab.click('crash S3', (step) => step.rename?.(3, 'Cy'));
    expect(tab.marked).toEqual(['S3 fails']);
  });
});

test('an edit is refused if its marks would take the text past a limit', () => {
  const full = `${STORY}${'//\n'.repeat(SCENARIO_LIMITS.lines - STORY.split('\n').length)}// The end.`;
  const tab = open(full);
  tab.click('write x', (step) => step.loseReplies?.());
  expect(tab.text).toBe(full);
  tab.type('//\n//\n', '');
  tab.click('write x', (step) => step.loseReplies?.());
  expect(tab.marked).toEqual(['Everyone stores the write.']);
});

test('a draft stays in its language for as long as it’s true', () => {
  open(STORY).type('One wins', 'S1 wins');
  const tab = new Tab(chinese);
  tab.type('x←1', 'x←2');
  expect(tab.text).toContain('> S3 crashes.');
  tab.type('crash S3', 'crash S2');
  expect(tab.text).toMatch(/> S2 \p{sc=Han}+。\ncrash S2/u);
});

describe('an open editor', () => {
  test('follows another tab, and its next edit changes the same scenario', () => {
    const [one, other] = [open(STORY), new Tab()];
    other.type('One wins', 'S1 wins');
    tellOtherTabs();
    one.type('crash S3', 'crash S2');
    expect(savedTexts().map(({ text }) => text)).toEqual([expect.stringMatching(/S1 wins.*crash S2/s)]);
    expect(one.draft.original).toBeNull();
  });

  test('keeps both versions and says so if both changed at once', () => {
    const [one, other] = [open(STORY), new Tab()];
    other.type('One wins', 'Theirs');
    one.type('One wins', 'Ours');
    expect(savedTexts().map(({ text }) => /> (\w+)/.exec(text)?.[1])).toEqual(['Theirs', 'Ours']);
    expect([one.draft.isConflict, one.draft.original?.text]).toEqual([true, other.text]);
    act(() => one.draft.settleOriginal(true));
    expect(savedTexts().map(({ text }) => text)).toEqual([one.text]);
    act(() => void one.draft.undo?.(1));
    expect(one.text).toBe(other.text);
  });
});

test('every route from one saved scenario to the same lines gives the same drafts and marks', async () => {
  const START = `# A lost write
servers 5

> S1 wins term 1.
elect S1

> Everyone stores it.
write x←1 at S1
point at S2 entry 1 "Safe now"

> S5 crashes.
crash S5

> S2 is up to date.

? Can S4 win?
- [x] Yes
- [ ] No

> It can.
S4 times out

> The old leader fails.
crash S1
`;
  /** Each change can be typed, and some can be clicked. `back` undoes it by typing. */
  const CHANGES: { from: RegExp; to: string; back?: [RegExp, string]; click?: (tab: Tab) => void }[] = [
    {
      from: /^(write x←1 at S1)/m,
      to: '$1, replies lost',
      back: [/, replies lost/, ''],
      click: (tab) => tab.click('write x', (step) => step.loseReplies?.()),
    },
    { from: /^(?=write x)/m, to: 'isolate S4\n', back: [/^isolate S4\n/m, ''] },
    { from: /^crash S5/m, to: 'pause S5', back: [/^pause S5/m, 'crash S5'] },
    {
      from: /\n> The old leader fails.\n(\/\/.*\n)?crash S1\n/,
      to: '',
      click: (tab) => tab.click('crash S1', (step) => step.remove?.()),
    },
    {
      from: /^servers 5([\s\S]*point at )S2/m,
      to: 'servers S1 Bo S3 S4 S5$1Bo',
      back: [/^servers S1 Bo S3 S4 S5([\s\S]*point at )Bo/m, 'servers 5$1S2'],
      click: (tab) => tab.click('elect', (step) => step.rename?.(2, 'Bo')),
    },
  ];
  const WAYS = ['click', 'type', 'paste', 'reload', 'unreadable', 'failing', 'tab', 'undo', 'detour'] as const;

  function follow(tab: Tab, { from, to, back, click }: (typeof CHANGES)[number], way: (typeof WAYS)[number]): Tab {
    if (way === 'click' && click) click(tab);
    else if (way === 'paste') tab.replaceOriginal(tab.text.replace(from, to));
    else if (way === 'unreadable' || way === 'failing') {
      const error = way === 'failing' ? 'restart S3' : 'S1 sends heartbeats, repl';
      tab.type(/^elect S1/m, `elect S1\n${error}`);
      tab.type(from, to);
      const reloaded = tab.reload();
      reloaded.type(`\n${error}`, '');
      return reloaded;
    } else if (way === 'tab') {
      const other = new Tab();
      other.type(from, to);
      other.close();
      tellOtherTabs();
    } else if (way === 'reload') {
      tab.setText(tab.text.replace(from, to));
      return tab.reload();
    } else {
      tab.type(from, to);
      if (way === 'undo') for (const travel of ['undo', 'redo'] as const) act(() => void tab.draft[travel]?.(1));
      if (way === 'detour' && back) {
        tab.type(...back);
        tab.type(from, to);
      }
    }
    return tab;
  }

  const route = (count: number) =>
    fc.array(fc.tuple(fc.constantFrom(...WAYS), fc.nat()), { minLength: count, maxLength: count });
  const results = new Set<string>();
  const property = fc.property(fc.subarray(CHANGES, { minLength: 1 }), route(CHANGES.length), (changes, ways) => {
    reset();
    const direct = open(START);
    direct.setText(changes.reduce((text, { from, to }) => text.replace(from, to), START));
    direct.moveTo(1);
    const expected = direct.text;
    results.add(`${direct.marked}`);
    reset();
    const shuffled = changes.map((change, i) => ({ change, way: ways[i] })).sort((a, b) => a.way[1] - b.way[1]);
    const tab = shuffled.reduce((one, { change, way }) => follow(one, change, way[0]), open(START));
    expect(savedTexts().map(({ text }) => text)).toEqual([expected]);
    expect(tab.text).toBe(expected);
  });
  await fc.assert(property, { numRuns: runsOf(300) });
  expect(results.size).toBeGreaterThan(3);
});
