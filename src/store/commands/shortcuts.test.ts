import { expect, test } from 'vitest';
import { LECTURE_COMMANDS, lectureCommandForKey } from './lecture-commands';
import { UI_COMMAND_REGISTRY } from './registry';
import { type KeyPress, uiCommandForKey } from './shortcuts';

/** A key press as written in the registry. */
function press(name: string, more: Partial<KeyPress> = {}): KeyPress {
  const parts = name.length > 1 ? name.split('+') : [name];
  const key = name === '+' ? '+' : parts[parts.length - 1];
  const shiftKey = parts.includes('Shift');
  return {
    key: shiftKey && key.length === 1 ? key.toUpperCase() : key,
    ctrlKey: parts.includes('Ctrl'),
    metaKey: false,
    altKey: false,
    shiftKey,
    ...more,
  };
}

const idOf = (name: string, more?: Partial<KeyPress>, shortcuts = true) =>
  uiCommandForKey(press(name, more), shortcuts)?.entry.id ?? null;

test('no two entries share an id or a key', () => {
  const ids = UI_COMMAND_REGISTRY.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  const keys = UI_COMMAND_REGISTRY.flatMap((entry) => entry.keys);
  expect(keys.filter((key, i) => keys.indexOf(key) !== i)).toEqual([]);
});

test('every key of the registry finds its entry', () => {
  for (const entry of UI_COMMAND_REGISTRY) {
    for (const key of entry.keys) expect(uiCommandForKey(press(key), true), key).toEqual({ entry, key });
  }
});

test('in a lecture a remote works without single-key shortcuts, and only panels about the cluster open', () => {
  const inLecture = (name: string, shortcuts: boolean) => lectureCommandForKey(press(name), shortcuts)?.entry.id;
  expect(['PageDown', 'PageUp', 'Escape'].map((key) => inLecture(key, false))).toEqual([
    'slideNext',
    'slideBack',
    'close',
  ]);
  expect(inLecture('.', false)).toBeUndefined();
  expect(inLecture('.', true)).toBe('black');
  expect(inLecture('F5', true)).toBeUndefined();
  expect(['m', 'y', '?', 'g'].map((key) => inLecture(key, true))).toEqual([undefined, undefined, undefined, undefined]);
  const keys = LECTURE_COMMANDS.flatMap((entry) => entry.keys);
  expect(keys.filter((key, i) => keys.indexOf(key) !== i)).toEqual([]);
  for (const entry of LECTURE_COMMANDS) {
    for (const key of entry.keys) expect(lectureCommandForKey(press(key), true)?.entry, key).toBe(entry);
  }
});

test('symbols ignore Shift, which depends on the keyboard layout', () => {
  expect(idOf('?', { shiftKey: true })).toBe('help');
  expect(idOf('+', { shiftKey: true })).toBe('zoomIn');
  expect(idOf('=')).toBe('zoomIn');
});

test('letters work with caps lock, and Command works like Ctrl', () => {
  expect(idOf('C', { shiftKey: false })).toBe('crash');
  expect(idOf('k', { metaKey: true })).toBe('palette');
  expect(idOf('z', { ctrlKey: true })).toBe('undo');
});

test('browser shortcuts are not intercepted', () => {
  expect(idOf('c', { ctrlKey: true })).toBeNull();
  expect(idOf('r', { metaKey: true })).toBeNull();
  expect(idOf('ArrowLeft', { altKey: true })).toBeNull();
  expect(idOf('c', { isComposing: true })).toBeNull();
  expect(idOf('c', { defaultPrevented: true })).toBeNull();
});

test('typing into a field triggers no shortcut', () => {
  for (const target of [
    { tagName: 'INPUT', type: 'text' },
    { tagName: 'TEXTAREA' },
    { tagName: 'DIV', isContentEditable: true },
  ]) {
    expect(idOf('c', { target })).toBeNull();
    expect(idOf(' ', { target })).toBeNull();
    expect(idOf('z', { target, ctrlKey: true })).toBeNull();
    expect(idOf('k', { target, ctrlKey: true })).toBe('palette');
    expect(idOf('Escape', { target })).toBe('close');
  }
});

test('focused controls keep their own keys', () => {
  const button = { tagName: 'BUTTON', getAttribute: () => null };
  expect(idOf(' ', { target: button })).toBeNull();
  expect(idOf('k', { target: button })).toBe('play');
  const slider = { tagName: 'SPAN', getAttribute: (name: string) => (name === 'role' ? 'slider' : null) };
  expect(idOf('ArrowRight', { target: slider })).toBeNull();
  expect(idOf('c', { target: slider })).toBe('crash');
  const range = { tagName: 'INPUT', type: 'range' };
  expect(idOf('ArrowRight', { target: range })).toBeNull();
  expect(idOf(' ', { target: range })).toBe('play');
});

test('single-key shortcuts can be turned off; Ctrl combinations and Esc still work', () => {
  expect(idOf('c', {}, false)).toBeNull();
  expect(idOf('k', { ctrlKey: true }, false)).toBe('palette');
  expect(idOf('Escape', {}, false)).toBe('close');
});

test('holding a key repeats steps, not crashes', () => {
  expect(idOf('ArrowRight', { repeat: true })).toBe('eventForward');
  expect(idOf('c', { repeat: true })).toBeNull();
});
