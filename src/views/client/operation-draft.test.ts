import { expect, test } from 'vitest';
import { draftToOperation, type OperationDraft } from './operation-draft';

const draft: OperationDraft = { kind: 'put', key: ' x ', value: '8', expected: '', read: 'stale' };

test('form fields become an operation', () => {
  expect(draftToOperation(draft)).toEqual({ type: 'put', key: 'x', value: '8' });
  expect(draftToOperation({ ...draft, kind: 'append' })).toEqual({ type: 'append', key: 'x', value: '8' });
  expect(draftToOperation({ ...draft, kind: 'inc' })).toEqual({ type: 'inc', key: 'x' });
  expect(draftToOperation({ ...draft, kind: 'cas' })).toEqual({ type: 'cas', key: 'x', expected: null, value: '8' });
  expect(draftToOperation({ ...draft, kind: 'cas', expected: '7' })).toMatchObject({ expected: '7' });
  expect(draftToOperation({ ...draft, kind: 'get' })).toEqual({ type: 'read', key: 'x', mode: 'stale' });
  expect(draftToOperation({ ...draft, kind: 'get', read: 'log' })).toEqual({ type: 'get', key: 'x' });
});

test('an incomplete or overlong draft gives no operation', () => {
  expect(draftToOperation({ ...draft, key: ' ' })).toBeNull();
  expect(draftToOperation({ ...draft, value: '' })).toBeNull();
  expect(draftToOperation({ ...draft, kind: 'cas', value: '' })).toBeNull();
  expect(draftToOperation({ ...draft, value: 'v'.repeat(65) })).toBeNull();
});
