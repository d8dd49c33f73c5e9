import { expect, test } from 'vitest';
import { LECTURE_COMMANDS, lectureCommandForKey } from './lecture-commands';
import { UI_COMMAND_REGISTRY } from './registry';

function idOf(key: string, shortcuts = true): string | undefined {
  const [shiftKey, ctrlKey] = ['Shift+', 'Ctrl+'].map((modifier) => key.includes(modifier));
  const press = { key: key.replace(/^(Ctrl\+|Shift\+)+/, ''), shiftKey, ctrlKey, metaKey: false, altKey: false };
  return lectureCommandForKey(press, shortcuts)?.entry.id;
}

const ON_CLUSTER = UI_COMMAND_REGISTRY.filter(({ acts, keys }) => acts.length > 0 && keys.length > 0);
const WITH_SHIFT = ['deliver', 'timing'];

test.each(ON_CLUSTER)('$id has its key of the sandbox in a lecture', ({ id, keys: [key] }) => {
  expect(idOf(WITH_SHIFT.includes(id) ? `Shift+${key}` : key)).toBe(id);
});

test.each([
  [',', 'selectMessage'],
  [' ', 'slideNext'],
  ['k', 'play'],
  ['Shift+p', 'partition'],
  ['3', 'selectServer'],
  ['Shift+b', 'rules'],
  ['Shift+q', 'rules'],
  ['Shift+l', 'secondForward'],
  [';', 'roundBack'],
  ['Ctrl+z', 'undo'],
])('%s is %s', (key, id) => expect(idOf(key)).toBe(id));

test('the lecture keeps its own keys, and those of a remote work without shortcuts', () => {
  for (const { id, keys } of LECTURE_COMMANDS) for (const key of keys) expect(idOf(key)).toBe(id);
  expect(['PageDown', 'x', 'Shift+d'].map((key) => idOf(key, false))).toEqual(['slideNext', undefined, undefined]);
});
