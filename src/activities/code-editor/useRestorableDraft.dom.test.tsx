import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { compressUserCode } from '../../engine/share/compress-text';
import { backupText } from '../../site/shell/backup/backup';
import { currentHash } from '../../store/address/url-writer';
import { failedSaves, needsSaveWarning } from '../../store/failed-saves';
import { enableReactAct } from '../../testing/react-act';
import { isUserCodeAllowed, useProtocolDraft } from '../user-protocol/draft-and-consent';
import { saveVerdict } from './code-drafts';
import { forgetUnsavedCode } from './saved-code';
import type { RestorableDraft } from './useRestorableDraft';
import { useCodeDraft } from './useRestorableDraft';

enableReactAct();
afterEach(() => {
  vi.unstubAllGlobals();
  failedSaves.setState(failedSaves.getInitialState());
  localStorage.clear();
  forgetUnsavedCode();
  history.replaceState(null, '', location.pathname);
});

function openEditor(linked: string | null = null) {
  history.replaceState(null, '', linked === null ? '#write=own' : `#write=own&code=${compressUserCode(linked)}`);
  return mount(() => useProtocolDraft('starter', linked, ['starter', 'example']));
}

function mount(useDraft: () => RestorableDraft) {
  const draft = {} as RestorableDraft;
  const Page = () => void Object.assign(draft, useDraft());
  const root = createRoot(document.createElement('div'));
  act(() => root.render(<Page />));
  onTestFinished(() => act(() => root.unmount()));
  return draft;
}

test('drafts that a link and an example replaced can be restored after a reload', () => {
  const first = openEditor();
  act(() => first.edit('mine'));
  const linked = openEditor('theirs');
  expect(linked).toMatchObject({ source: 'theirs', hidden: 'mine' });
  expect(isUserCodeAllowed(compressUserCode('theirs'), { allowed: [] })).toBe(false);
  for (const typed of ['theirs 1', 'theirs 12']) act(() => linked.edit(typed));
  expect(currentHash()).toBe('#write=own');
  for (const example of ['starter', 'example']) act(() => linked.replace(example));
  const reloaded = openEditor();
  expect(reloaded).toMatchObject({ source: 'example', replaced: [{ source: 'theirs 12' }, { source: 'mine' }] });
  act(() => reloaded.replace('mine'));
  expect(openEditor()).toMatchObject({ source: 'mine', replaced: [{ source: 'theirs 12' }] });
});

test('a link’s code needs consent until it’s run, even after it’s edited, set aside, and restored', () => {
  const isAllowed = (source: string) => isUserCodeAllowed(compressUserCode(source), { allowed: [] });
  const linked = openEditor('theirs');
  for (const typed of ['theirs 1', 'theirs 12']) act(() => linked.edit(typed));
  const reloaded = openEditor();
  expect(reloaded.needsConsent).toBe(true);
  act(() => reloaded.replace('example'));
  expect(reloaded.needsConsent).toBe(false);
  act(() => reloaded.approve());
  act(() => reloaded.replace('theirs 12'));
  expect(isAllowed('theirs 12')).toBe(false);
  act(() => reloaded.approve());
  act(() => reloaded.edit('theirs 123'));
  expect(openEditor().needsConsent).toBe(false);
  expect(isAllowed('theirs 123')).toBe(true);
});

/** Makes writes to one key fail, as when storage is nearly full. */
function leaveNoRoomFor(fullKey: string) {
  const real = localStorage;
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => real.getItem(key),
    setItem(key: string, text: string) {
      if (key === fullKey) throw new Error('full');
      real.setItem(key, text);
    },
  });
}

test('a draft isn’t overwritten until there’s room to set it aside', () => {
  const editor = openEditor();
  act(() => editor.edit('mine'));
  leaveNoRoomFor('raftarium.replaced-code');
  act(() => editor.replace('example'));
  act(() => editor.edit('example 1'));
  expect(editor).toMatchObject({ source: 'example 1', replaced: [{ source: 'mine' }] });
  expect(needsSaveWarning(failedSaves.getState())).toBe(true);
  expect(localStorage.getItem('raftarium.protocol')).toBe('mine');
  expect(openEditor()).toMatchObject({ source: 'example 1', replaced: [{ source: 'mine' }] });
  vi.unstubAllGlobals();
  act(() => editor.edit('example 12'));
  forgetUnsavedCode();
  expect(openEditor()).toMatchObject({ source: 'example 12', replaced: [{ source: 'mine' }] });
  expect(needsSaveWarning(failedSaves.getState())).toBe(false);
});

test('an edited link still needs consent when its mark can’t be saved, and isn’t stored without the mark', () => {
  leaveNoRoomFor('raftarium.unapproved-code');
  const linked = openEditor('theirs');
  for (const typed of ['theirs 1', 'theirs 12']) act(() => linked.edit(typed));
  expect(linked).toMatchObject({ source: 'theirs 12', needsConsent: true });
  expect(openEditor()).toMatchObject({ source: 'theirs 12', needsConsent: true });
  act(() => linked.replace('example'));
  expect(['protocol', 'replaced-code'].map((name) => localStorage.getItem(`raftarium.${name}`))).toEqual([null, null]);
  act(() => linked.replace('theirs 12'));
  expect(linked.needsConsent).toBe(true);
  act(() => linked.approve());
  forgetUnsavedCode();
  expect(openEditor()).toMatchObject({ source: 'theirs 12', needsConsent: false });
});

test('a solution that can’t be stored is still there after leaving its page, and goes into a backup', () => {
  leaveNoRoomFor('raftarium.written');
  const useDraft = () => useCodeDraft('grantVote', 'starter', null);
  const editor = mount(useDraft);
  act(() => editor.edit('solved'));
  saveVerdict('grantVote', { source: 'solved', isRight: true });
  expect(mount(useDraft)).toMatchObject({ source: 'solved', needsConsent: false });
  expect(JSON.parse(backupText()).code).toEqual({ grantVote: { source: 'solved', isRight: true } });
});

test('a link’s code keeps its mark while an edit of it can’t be stored', () => {
  const linked = openEditor('theirs');
  act(() => linked.edit('theirs 1'));
  leaveNoRoomFor('raftarium.protocol');
  act(() => linked.edit('theirs 12'));
  expect(openEditor()).toMatchObject({ source: 'theirs 12', needsConsent: true });
  forgetUnsavedCode();
  expect(openEditor()).toMatchObject({ source: 'theirs 1', needsConsent: true });
});
