/** Two tabs write in turn to the same storage, and neither may erase the other's work. */

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { forgetVerdicts, loadCodeDrafts, saveVerdict } from '../activities/code-editor/code-drafts';
import { forgetUnsavedCode } from '../activities/code-editor/saved-code';
import type { RestorableDraft } from '../activities/code-editor/useRestorableDraft';
import { useCodeDraft } from '../activities/code-editor/useRestorableDraft';
import { latestText, savedTexts, saveText } from '../activities/editor/saved-texts';
import {
  deletedScenarios,
  forgetUnsavedTrash,
  restoreScenario,
  trashScenario,
} from '../activities/editor/scenario-trash';
import { getPractice, saveAttempt } from '../activities/progress/practice-record';
import { closeProgress, progressRecord } from '../activities/progress/progress-store';
import { useProtocolDraft } from '../activities/user-protocol/draft-and-consent';
import { challengeProgressOf, progressWithAnswer } from '../content/challenges/challenge-progress';
import { EXPERIMENTS } from '../lab';
import { createSavedLectureStore } from '../presenting/saved-lectures';
import { usePhoneStorage } from '../site/class/usePhoneStorage';
import { loadExperimentResults, saveExperimentResults } from '../site/lab/saved-results';
import { createPageStores } from '../site/page-stores';
import { useWrittenAnswer } from '../site/practice/useWrittenAnswer';
import { parseRoute } from '../store/route';
import { putSavedBranch, savedBranches } from '../store/saved-branches';
import { forgetUnsavedBreakpoints, restoreBreakpoints, setBreakpoints } from '../store/saved-breakpoints';
import { loadSettings } from '../store/settings-storage';
import { USER_FUNCTION_IDS } from '../user-code/rules';
import { createFakeEnvironment } from './fake-environment';
import { enableReactAct } from './react-act';

enableReactAct();
afterEach(() => {
  localStorage.clear();
  forgetUnsavedCode();
  closeProgress();
  savedBranches.close();
  forgetVerdicts();
  forgetUnsavedBreakpoints();
});

type Write = (word: string) => unknown;

/** Opens two tabs. The first writes “a”, the second “b”, and the first “c”. */
function inTurn(openTab: () => Write): void {
  const tabs = [openTab(), openTab()];
  for (const [i, word] of ['a', 'b', 'c'].entries()) {
    act(() => void tabs[i % 2](word));
    act(() => {
      for (const key of Object.keys(localStorage)) window.dispatchEvent(new StorageEvent('storage', { key }));
    });
  }
}

const editing = ({ source, edit }: RestorableDraft) => [source, edit] as const;

const tabWith = (useWrite: () => Write) => (): Write => {
  let write: Write;
  const Page = () => {
    write = useWrite();
    return null;
  };
  const root = createRoot(document.createElement('div'));
  act(() => root.render(<Page />));
  onTestFinished(() => act(() => root.unmount()));
  return (word) => write(word);
};

const appending =
  ([text, change]: readonly [string, Write]): Write =>
  (word) =>
    change(text + word);
const expectAll = (words: readonly string[]) => expect(words.toSorted()).toEqual(['a', 'b', 'c']);
const openStore = () => createFakeEnvironment({ storage: localStorage }).store;

/** Storage that's full for the first write, which then has to be saved along with a later one. */
function fullAtFirst() {
  let writes = 0;
  return {
    getItem: (key: string) => localStorage.getItem(key),
    removeItem: (key: string) => localStorage.removeItem(key),
    setItem(key: string, text: string) {
      if (writes++ === 0) throw new Error('full');
      localStorage.setItem(key, text);
    },
  };
}

/** Keyed by the name of the source file that writes to storage. */
const CASES: Readonly<Record<string, () => void>> = {
  'practice-record.ts'() {
    closeProgress();
    inTurn(() => (word) => saveAttempt(word, 'wrong'));
    for (const part of ['reading', 'from-memory'])
      inTurn(
        tabWith(() => {
          const { text, save } = useWrittenAnswer(part, part === 'from-memory');
          return (word) => {
            save({ text: text + word, ticked: null });
            expect(getPractice().explanations[part].text).toContain('a');
          };
        }),
      );
    closeProgress();
    expectAll(Object.keys(getPractice().attempts));
    expect(getPractice().explanations).toMatchObject({ reading: { text: 'abc' }, 'from-memory': { text: 'ac' } });
  },
  'stored-record.ts'() {
    const openRecord = () => progressRecord('raftarium.challenges', challengeProgressOf, 1);
    inTurn(() => {
      const { change } = openRecord();
      return (word) => change((progress) => progressWithAnswer(progress, word, true, 'fair'));
    });
    expectAll(Object.keys(openRecord().get().answers));
  },
  'saved-lectures.ts'() {
    const storage = fullAtFirst();
    inTurn(() => {
      const { add } = createSavedLectureStore(storage);
      return (name) => add({ name, steps: [] });
    });
    expectAll(
      createSavedLectureStore(storage)
        .getState()
        .map(({ lecture }) => lecture.name),
    );
  },
  'saved-branches.ts'() {
    const run = { title: null, link: 'AQ', scenario: null, group: 0, leftAt: 0, queue: [] };
    let id = 0;
    inTurn(() => (name) => void putSavedBranch({ ...run, id: id++, name }));
    savedBranches.close();
    expect(savedBranches.get().branches.map(({ name }) => name)).toEqual(['a', 'b', 'c']);
  },
  'saved-texts.ts'() {
    const listed = saveText('>', null);
    inTurn(() => {
      let saved = latestText()!;
      return (word) => {
        saved = saveText(saved.text + word, saved);
      };
    });
    restoreScenario(trashScenario(listed.key)!);
    expect(savedTexts().map(({ text }) => text)).toEqual(['>ac', '>b']);
  },
  'scenario-trash.ts'() {
    inTurn(() => (word) => {
      localStorage.setItem('raftarium.example.1', word);
      trashScenario('raftarium.example.1');
    });
    forgetUnsavedTrash();
    expectAll(deletedScenarios().map(({ saved }) => saved.text));
  },
  'code-drafts.ts'() {
    const [id] = USER_FUNCTION_IDS;
    inTurn(tabWith(() => appending(editing(useCodeDraft(id, '', null)))));
    saveVerdict(id, { source: 'ab', isRight: true });
    forgetUnsavedCode();
    expect(loadCodeDrafts()[id]).toEqual({ source: 'abc', isRight: false });
  },
  'draft-and-consent.ts'() {
    inTurn(tabWith(() => appending(editing(useProtocolDraft('', null)))));
    expect(localStorage.getItem('raftarium.protocol')).toBe('abc');
  },
  'usePhoneStorage.ts'() {
    inTurn(
      tabWith(() => {
        const [, remember] = usePhoneStorage('class');
        return () => remember(({ server }) => ({ server: server + 1 }));
      }),
    );
    expect(JSON.parse(localStorage.getItem('raftarium.phone')!).server).toBe(3);
  },
  'settings-storage.ts'() {
    const pages = createPageStores();
    const first = pages.enter(parseRoute('#example')!);
    openStore().setSettings({ theme: 'dark' });
    first.setSettings({ sound: true });
    pages.enter(parseRoute('#learn')!);
    expect(loadSettings()).toMatchObject({ theme: 'dark', sound: true });
  },
  'saved-breakpoints.ts'() {
    const [first, second] = [openStore(), openStore()];
    setBreakpoints(first, [{ type: 'termAbove', term: 2 }]);
    setBreakpoints(second, [{ type: 'termAbove', term: 3 }]);
    setBreakpoints(first, []);
    forgetUnsavedBreakpoints();
    restoreBreakpoints(first);
    expect(first.getState().playback.breakpoints).toEqual([{ type: 'termAbove', term: 3 }]);
  },
  'saved-code.ts'() {
    inTurn(tabWith(() => useCodeDraft(USER_FUNCTION_IDS[0], '', null).replace));
    expect(localStorage.getItem('raftarium.replaced-code')).toMatch(/"b".*"a"/);
  },
  'saved-results.ts'() {
    const [experiment] = EXPERIMENTS;
    const trials = [0, 1, 2].map((trial) => ({ trial, value: 7, at: 9 }));
    for (const count of [1, 3, 2]) saveExperimentResults(localStorage, experiment, [trials.slice(0, count)]);
    expect(loadExperimentResults(localStorage, experiment)?.[0]).toEqual(trials);
  },
};

test.each(Object.entries(CASES))('%s keeps the work of both tabs', (_, check) => check());

/** These files store plain text, which has no format version. They can't recognize data from a newer release. */
const PLAIN_TEXTS = ['saved-texts.ts', 'draft-and-consent.ts'];
const SINGLE_VALUES = ['useTypedFolder.ts', 'lecturer-client.ts', 'present-lecture-file.ts', 'public-url.ts'];

test.each(Object.keys(CASES).filter((name) => !PLAIN_TEXTS.includes(name)))(
  '%s leaves alone what a newer version has saved',
  (name) => {
    CASES[name]();
    const keys = Object.keys(localStorage);
    const newer = JSON.stringify({ version: 99, data: 'in another format' });
    for (const key of keys) localStorage.setItem(key, newer);
    // The case fails at its end, because nothing that it wrote was saved.
    expect(CASES[name]).toThrow();
    expect(keys.map((key) => localStorage.getItem(key))).toEqual(keys.map(() => newer));
  },
);

test('a draft of a rule that only a newer version has survives a save', () => {
  localStorage.setItem('raftarium.written', '{"newRule":{"source":"theirs"}}');
  saveVerdict(USER_FUNCTION_IDS[0], { source: 'ours', isRight: true });
  expect(JSON.parse(localStorage.getItem('raftarium.written')!)).toEqual({
    newRule: { source: 'theirs' },
    [USER_FUNCTION_IDS[0]]: { source: 'ours', isRight: true },
  });
});

const filesWith = (isIn: (source: string) => boolean) =>
  readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((path) => /(?<!\.test)\.tsx?$/.test(path) && isIn(readFileSync(join('src', path), 'utf8')))
    .map((path) => basename(path))
    .sort();

test('only the helper writes to storage, and JSON goes through its version check', () => {
  expect(filesWith((source) => /\.(?:set|remove)Item\b|storeText\([^;]*JSON\.stringify/.test(source))).toEqual([
    'browser-storage.ts',
  ]);
});

test('only the URL writer changes the site’s URL', () => {
  const changesUrl = /history\.(?:replace|push)State\(|location\.(?:assign\(|replace\(|(?:hash|href) = )/;
  // `embed-files.ts` has the source of a separate page that redirects.
  expect(filesWith((source) => changesUrl.test(source))).toEqual(['embed-files.ts', 'url-writer.ts']);
});

test('every file that writes to storage shared between tabs has a case', () => {
  // Each tab has its own sessionStorage.
  const isShared = (source: string) => !source.includes("'sessionStorage'") || source.includes("'localStorage'");
  const writers = filesWith((source) => /\b(?:storedJson|storeText)\(/.test(source) && isShared(source));
  expect(writers).toEqual([...Object.keys(CASES), ...SINGLE_VALUES, 'browser-storage.ts'].sort());
});
