import { expect, test } from 'vitest';
import { nonRaftScenarioById } from '../content/protocols';
import { decodeAnyRun } from '../engine/protocols/run-link';
import { parseLectureAddress } from '../presenting/lecture-address';
import { upgradeProtocolLectureUrl } from './protocol-lecture-url';

test('a released address presents the scenario or run that it names', async () => {
  const { run, start } = nonRaftScenarioById('paxos', 'duel');
  const read = async (address: string) => parseLectureAddress(await upgradeProtocolLectureUrl(address));
  const scenario = await read('#protocol=paxos&scenario=duel&lecture');
  const { source } = scenario ?? {};
  if (source?.type !== 'own') throw new Error('it has no run');
  expect(decodeAnyRun(source.run)).toEqual({ ok: true, value: run });
  expect(scenario?.time).toBe(start);
  expect(await read(`#protocol=paxos&run=${source.run}&t=500&lecture`)).toMatchObject({
    source: { type: 'own', run: source.run },
    time: 500_000,
  });
  expect(await read('#lecture=paxos')).toMatchObject({ source: { type: 'chapter', id: 'paxos' } });
});
