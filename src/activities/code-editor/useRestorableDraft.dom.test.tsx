import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { compressUserCode } from '../../engine/share/compress-text';
import { currentHash } from '../../store/address/url-writer';
import { enableReactAct } from '../../testing/react-act';
import { isUserCodeAllowed, useProtocolDraft } from '../user-protocol/draft-and-consent';
import type { RestorableDraft } from './useRestorableDraft';

enableReactAct();
afterEach(() => {
  localStorage.clear();
  history.replaceState(null, '', location.pathname);
});

function openEditor(linked: string | null = null) {
  history.replaceState(null, '', linked === null ? '#write=own' : `#write=own&code=${compressUserCode(linked)}`);
  const draft = {} as RestorableDraft;
  const Page = () => void Object.assign(draft, useProtocolDraft('starter', linked, ['starter', 'example']));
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
