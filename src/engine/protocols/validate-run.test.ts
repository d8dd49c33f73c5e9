import { expect, test } from 'vitest';
import { nonRaftScenarioById } from '../../content/protocols';
import { loadAllProtocols } from './kit-registry';
import { parseAnyRun, serializeAnyRun } from './serialize-any-run';

await loadAllProtocols();
const saved = JSON.parse(serializeAnyRun(nonRaftScenarioById('two-phase-commit', null).run));
const parseWith = (fields: object) => parseAnyRun(JSON.stringify({ ...saved, ...fields }));
const refusalAt = (at: unknown) => ({ at, action: { type: 'refuse', server: 2, refuses: true } });

test.each([
  ['no config', { config: undefined }, 'config'],
  ['no actions', { actions: undefined }, 'actions'],
  ['a null action', { actions: [null] }, 'action 1'],
  ['a refusal without a time', { actions: [refusalAt('soon')] }, 'at must be'],
])('a file with %s gets an error that names the field', (_, fields, name) => {
  expect(parseWith(fields)).toEqual({ ok: false, error: expect.stringContaining(name) });
});

test('valid refusals are kept as they are', () => {
  const actions = [refusalAt(1000), refusalAt(2000)];
  expect(parseWith({ actions })).toMatchObject({ ok: true, value: { actions } });
});
