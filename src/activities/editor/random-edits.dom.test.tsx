/** Two tabs edit, paste, reload, and restore backups at random. No line that the author typed may get lost. */

import * as fc from 'fast-check';
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, expect, test } from 'vitest';
import { linesOf } from '../../engine/scenario-text';
import { draftTexts as english } from '../../i18n/en/scenario-text/drafts';
import { draftTexts as chinese } from '../../i18n/zh/scenario-text/drafts';
import { backupText, openBackup } from '../../site/shell/backup/backup';
import { clusterMovesAt } from '../../steps/cluster-actions';
import { updateHistoryState } from '../../store/address/url-writer';
import { enableReactAct } from '../../testing/react-act';
import { runsOf } from '../../testing/seeded-sample';
import { refusalAt } from '../../views/by-hand/moves-by-hand';
import { previewOf } from './preview';
import { idOfKey, savedTexts } from './saved-texts';
import { editingOf } from './step-editing';
import { stepInText } from './step-lines';
import { type EditorText, useEditorText } from './useEditorText';

enableReactAct();
afterEach(() => localStorage.clear());

/** Every line that must survive has a word like `tag7`. */
const TEXTS = [
  `# A title tag1
// A comment tag2
A: 1, leader
B: 1
C: 1

// About the write tag3
1. > A write tag4. // note Trailing tag5
// ⚠ The author's own warning tag6
write x=1 at A // Inline tag7
note A note tag8

? Can B win tag9?
- [x] Yes tag10
- [ ] No tag11

2. > It wins tag12.
B times out
button "Heal tag13": heal
> Crash it tag14.
invite crash
> Down tag15.
crash B
`,
  `# 标题 tag21
甲: 1，领导者
乙: 1
丙: 1
启用 no-op
》写入 tag22。
向 甲 写入 x←茶
备注 慢一点 tag23
// 注释 tag24
》交接 tag25。
transfer leadership to 乙
按钮 "恢复 tag26": 网络恢复
`,
  `servers 3
with no-op
> One wins tag31.
S1 times out
// Growing tag32
> Four joins tag33.
add S4

## Later tag34
scene
servers 5
> Again tag35.
predict Who wins tag36?
- [x] S2 tag37
- [ ] S3 tag38
> Two tag39.
elect S2
`,
];

const tagsIn = (text: string): string[] => text.match(/tag\d+/g) ?? [];
const pick = <Item,>(items: readonly Item[], n: number) => items[n % items.length];

function openTab(id: string | undefined, texts: typeof english) {
  const link = { id, text: id === undefined ? TEXTS[0] : null, run: null };
  const tab = { draft: null as unknown as EditorText, texts, close: () => act(() => root.unmount()) };
  function Editor() {
    tab.draft = useEditorText(link, '', texts);
    return null;
  }
  // The two tabs share this window's history, but each begins with an empty entry.
  updateHistoryState({ text: undefined, original: undefined });
  const root = createRoot(document.createElement('div'));
  act(() => root.render(<Editor />));
  return tab;
}

/** Makes one of the edits that the picture offers for a step, and returns the tags that it's allowed to remove. */
function editInPicture({ draft, texts }: ReturnType<typeof openTab>, [at, kind, choice]: readonly number[]): string[] {
  const { text } = draft;
  const { preview, error: fault } = previewOf(text);
  if (preview === null) throw new Error(`An edit left a text that can't be read:\n${text}`);
  const step = pick(preview.steps, at);
  const editing = editingOf(
    { text, preview, step, fault, texts },
    {
      onEdit: (edit) => void draft.replace(edit, 1),
      onRefused: (error) => expect.unreachable(`${JSON.stringify(error)} at line ${step.line} of\n${text}`),
    },
  );
  if (editing === null) return [];
  const { trace, frame, caption } = editing;
  const talks = frame.servers
    .flatMap(({ id: server }) => frame.servers.map(({ id: to }) => ({ type: 'talk', server, to }) as const))
    .filter((talk) => talk.server !== talk.to && refusalAt(trace, frame, talk) === null);
  const moves = clusterMovesAt(trace, frame, { selected: null, value: 'tea' })
    .filter(({ refusal, actions }) => refusal === undefined && editing.hasLine(actions))
    .map(({ actions }) => actions);
  const edits = [
    () => moves.length > 0 && editing.makeMove?.(pick(moves, choice)),
    () => talks.length > 0 && editing.makeMove?.([pick(talks, choice)]),
    editing.remove,
    editing.join,
    editing.skip,
    editing.loseReplies,
    editing.loseAnswer,
    () => editing.findHolds().length > 0 && pick(editing.findHolds(), choice).hold(),
    () => editing.releases.length > 0 && pick(editing.releases, choice).release(),
    () => expect(editing.rename?.(1, `Node${choice}`) ?? null, text).toBeNull(),
    () => caption?.set(`${caption.typed} More.`),
    () => caption?.set(),
  ];
  const chosen = pick(edits, kind);
  act(() => void chosen?.());
  const [first, ...rest] = stepInText(text, step.scene.line, step.line)?.own ?? [];
  const deleted = linesOf(text).slice(first - 1, rest.at(-1) ?? first);
  return chosen && chosen === editing.remove
    ? tagsIn(deleted.filter((line) => !/^(?:button|按钮)/.test(line)).join())
    : [];
}

test('nothing throws, no offered edit is refused, and no typed line is lost', async () => {
  const number = fc.nat(999);
  const turns = fc.array(fc.tuple(fc.nat(1), fc.nat(11), number, number, number), { minLength: 25, maxLength: 25 });
  const property = fc.property(turns, (all) => {
    localStorage.clear();
    const tabs = [openTab(undefined, english), openTab(undefined, chinese)];
    const backups = [backupText()];
    for (const [which, kind, ...numbers] of all) {
      const tab = tabs[which];
      const { text, saved } = tab.draft;
      const others = savedTexts().filter(({ key, text: stored }) => key !== saved?.key || stored !== text);
      if (kind === 0) {
        act(() => tab.draft.type(pick(TEXTS, numbers[0]), true));
        if (saved) expect(savedTexts().map(({ key }) => key)).toContain(saved.key);
      } else if (kind === 1) {
        const opened = pick(savedTexts(), numbers[0]);
        tab.close();
        tabs[which] = openTab(opened && idOfKey(opened.key), tab.texts);
        expect(tabs[which].draft.text).toBe(opened?.text ?? TEXTS[0]);
      } else if (kind === 2) {
        expect(openBackup(pick(backups, numbers[0]))).toEqual(['opened']);
        backups.push(backupText());
      } else if (kind === 3) {
        act(() => void tab.draft.undo?.(1));
      } else {
        const deleted = editInPicture(tab, numbers);
        expect(tagsIn(tab.draft.text).sort(), text).toEqual(
          tagsIn(text)
            .filter((tag) => !deleted.includes(tag))
            .sort(),
        );
        if (tab.draft.text !== text) expect(savedTexts()).toContainEqual(tab.draft.saved);
      }
      expect(savedTexts()).toEqual(expect.arrayContaining(others));
    }
    for (const tab of tabs) tab.close();
  });
  await fc.assert(property, { numRuns: runsOf(60), endOnFailure: true });
});
