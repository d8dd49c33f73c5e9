import { describe, expect, test } from 'vitest';
import { formatOperation, parseOperation } from './operation-text';

describe('operations as text', () => {
  test.each([
    ['x ← 8', { type: 'put', key: 'x', value: '8' }],
    ['x<-8', { type: 'put', key: 'x', value: '8' }],
    ['x = 8', { type: 'put', key: 'x', value: '8' }],
    ['x := a b', { type: 'put', key: 'x', value: 'a b' }],
    ['cake', { type: 'put', key: 'x', value: 'cake' }],
    ['茶', { type: 'put', key: 'x', value: '茶' }],
    ['ice cream', { type: 'put', key: 'x', value: 'ice cream' }],
    ['get 1000', { type: 'get', key: '1000' }],
    ['GET x stale', { type: 'read', key: 'x', mode: 'stale' }],
    ['读取 名字', { type: 'get', key: '名字' }],
    ['put 2000 李雷', { type: 'put', key: '2000', value: '李雷' }],
    ['set y = a b', { type: 'put', key: 'y', value: 'a b' }],
    ['append y 1', { type: 'append', key: 'y', value: '1' }],
    ['incr n', { type: 'inc', key: 'n' }],
    ['cas y 1 2', { type: 'cas', key: 'y', expected: '1', value: '2' }],
    ['get = 1', { type: 'put', key: 'get', value: '1' }],
    ['x += 8', { type: 'append', key: 'x', value: '8' }],
    [' 名字?', { type: 'get', key: '名字' }],
    ['x？', { type: 'get', key: 'x' }],
    ['x? log', { type: 'get', key: 'x' }],
    ['x? ReadIndex', { type: 'read', key: 'x', mode: 'readIndex' }],
    ['x? consistent', { type: 'read', key: 'x', mode: 'readIndex' }],
    ['x? default', { type: 'read', key: 'x', mode: 'lease' }],
    ['x?stale', { type: 'read', key: 'x', mode: 'stale' }],
    ['x？陈旧读', { type: 'read', key: 'x', mode: 'stale' }],
    ['x++', { type: 'inc', key: 'x' }],
    ['x:1→2', { type: 'cas', key: 'x', expected: '1', value: '2' }],
    ['x:∅->2', { type: 'cas', key: 'x', expected: null, value: '2' }],
  ])('%s is understood', (text, operation) => {
    expect(parseOperation(text)).toEqual(operation);
  });

  test.each([
    '',
    'x',
    'get',
    'put x',
    'get a b c',
    'delete x',
    '= 8',
    'x =',
    'x y = 8',
    '?',
    'x? soon',
    'x? constructor',
    `${'k'.repeat(65)}?`,
    `x = ${'v'.repeat(65)}`,
  ])('%s is not understood', (text) => {
    expect(parseOperation(text)).toBeNull();
  });

  test('printed operations can be parsed again', () => {
    for (const text of ['x←8', 'x+=8', 'x?', 'x++', 'x:1→2', 'x:∅→2', 'x? ReadIndex', 'x? lease', 'x? stale']) {
      const operation = parseOperation(text);
      expect(operation).not.toBeNull();
      expect(operation === null ? '' : formatOperation(operation)).toBe(text);
    }
  });
});
