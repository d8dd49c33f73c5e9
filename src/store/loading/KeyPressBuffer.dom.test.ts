import { expect, onTestFinished, test, vi } from 'vitest';
import { bufferKeyPresses } from './KeyPressBuffer';

function type(text: string): void {
  for (const key of text) document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
}

function recordKeys(onKey: (key: string) => void): string[] {
  const typed: string[] = [];
  const listener = ({ key }: KeyboardEvent) => {
    typed.push(key);
    onKey(key);
  };
  document.addEventListener('keydown', listener);
  onTestFinished(() => document.removeEventListener('keydown', listener));
  return typed;
}

test('keys typed while something loads are replayed in order, before those that come during the replay', async () => {
  const typed = recordKeys((key) => {
    if (key === 'a') type('fe');
  });
  const release = bufferKeyPresses();
  type('ra');
  expect(typed).toEqual([]);
  const done = release();
  type('ft');
  await done;
  expect(typed.join('')).toBe('raftfe');
  type('!');
  expect(typed.join('')).toBe('raftfe!');
});

test('keys typed while several things load come in order, once all are there', async () => {
  let release = bufferKeyPresses();
  const typed = recordKeys((key) => {
    // This key opens something that has to load, too.
    if (key === 'f') release = bufferKeyPresses();
  });
  const other = bufferKeyPresses();
  type('raft');
  await release();
  expect(typed).toEqual([]);
  await other();
  expect(typed.join('')).toBe('raf');
  type('er');
  await release();
  expect(typed.join('')).toBe('rafter');
});

test('whoever types a number and Enter has sent the form, however late it comes', async () => {
  const release = bufferKeyPresses();
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
  document.body.innerHTML = '<form><input /></form>';
  const sent = vi.fn((event: Event) => event.preventDefault());
  document.querySelector('form')?.addEventListener('submit', sent);
  document.querySelector('input')?.focus();
  await release();
  expect(sent).toHaveBeenCalledOnce();
  document.body.innerHTML = '';
});

test('a word comes into its field at once, and the key after it waits for what the word does', async () => {
  const release = bufferKeyPresses();
  type('raft');
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowDown' }));
  document.body.innerHTML = '<input />';
  document.querySelector('input')?.focus();
  Object.assign(document, { execCommand: () => true });
  onTestFinished(() => void Reflect.deleteProperty(document, 'execCommand'));
  const typed = recordKeys((key) => key === 'r' && setTimeout(() => typed.push(' ')));
  await release();
  expect(typed.join('')).toBe('raft ArrowDown');
  document.body.innerHTML = '';
});

test('Tab keeps its place among the keys, and moves on to the next field', async () => {
  const release = bufferKeyPresses();
  for (const key of ['Home', 'Tab', 'End']) document.body.dispatchEvent(new KeyboardEvent('keydown', { key }));
  document.body.innerHTML = '<input id="name" /><button tabindex="-1"></button><input id="caption" />';
  document.querySelector('input')?.focus();
  const fields: unknown[] = [];
  recordKeys(() => fields.push(document.activeElement?.id));
  await release();
  expect(fields).toEqual(['name', 'name', 'caption']);
});

test.each([
  ['<button></button>', 'Enter', 1],
  ['<button></button>', ' ', 1],
  ['<a href="#next"></a>', 'Enter', 1],
  ['<a href="#next"></a>', ' ', 0],
  ['<summary tabindex="0"></summary>', ' ', 1],
  ['<input type="checkbox" />', ' ', 1],
  ['<input type="checkbox" />', 'Enter', 0],
  ['<button></button>', 'x', 0],
  ['<fieldset tabindex="-1"></fieldset>', 'Enter', 0],
])('on %s, the held key "%s" clicks %i times, like a real one', async (html, key, times) => {
  const release = bufferKeyPresses();
  document.body.innerHTML = html;
  const control = document.body.firstElementChild as HTMLElement;
  const clicked = vi.fn((event: Event) => event.preventDefault());
  control.addEventListener('click', clicked);
  control.focus();
  control.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  await release();
  expect(clicked).toHaveBeenCalledTimes(times);
  document.body.innerHTML = '';
});
