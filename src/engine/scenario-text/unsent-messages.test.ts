import { expect, test } from 'vitest';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { isServerToServerPacket, simulateRaftRun } from '../sim';
import { type Suffixes, spellingOf } from './syntax/line-spelling';

const sceneOf = (lines: string) => lessonOrThrow(`servers 4\nelect S1\n${lines.replaceAll(' / ', '\n')}`).scenes[0];

/** The links on which the picture shows a lost message. */
function visibleLosses(lines: string): string[] {
  const { run, end, unaskedLosses } = sceneOf(lines);
  const dropped = run.actions.flatMap(({ action }) => (action.type === 'drop' ? action.message : []));
  const links = new Set<string>();
  simulateRaftRun(run, end, ({ events }) => {
    for (const event of events) {
      if (event.type !== 'send' || !isServerToServerPacket(event.flight.packet)) continue;
      const { key, packet, dropReason } = event.flight;
      if ((dropReason !== null || dropped.includes(key)) && !unaskedLosses.includes(key))
        links.add(`${packet.from}→${packet.to}`);
    }
  });
  return [...links];
}

test.each([
  ['write x=1 at S1, sent only to S2', []],
  ['write 3 entries at S1, not sent', []],
  ['read x at S1, not sent', []],
  ['S2 times out, sent only to S3 S4', []],
  ['S2 and S3 time out, not sent', []],
  ['S2 times out, sent only to S3 / S2 asks S4 for its vote', []],
  ['cut S1 S2 | S3 S4 / S1 sends heartbeats, sent only to S2', []],
  ['S2 times out, sent only to S3 S4, until sent / go on, replies lost', ['3→2', '4→2']],
  ['cut S1 S2 | S3 S4 / S1 sends heartbeats, sent only to S2 S3', ['1→3']],
  ['write x=1 at S1, sent only to S2, replies lost', ['2→1']],
  ['write x=1 at S1, sent only to S2 S3, only to S2', ['1→3']],
  ['elect S2 by S3 S4', []],
  ['isolate S1 / elect S2 by S3 S4', []],
  ['write x=1 at S1, not sent / copy S1 to S2', []],
  ['write x=1 at S1, only to S2', ['1→3', '1→4']],
  ['S1 sends heartbeats until sent only to S2 / go on', ['1→3', '1→4']],
])('“%s” shows only the losses that it asks for', (lines, links) => expect(visibleLosses(lines).sort()).toEqual(links));

test.each<[Suffixes, string]>([
  [{ sentTo: ['S2', 'S3'] }, 'only to S2 S3'],
  [{ sentTo: [] }, 'only to nobody'],
  [{ sentTo: ['S2'], losesReplies: true, stopsAt: 'S2' }, 'only to S2, replies lost, until S2 hears'],
  [{ sentTo: ['S2', 'S3'], only: ['S2'] }, 'only to S2'],
])('%j gives the same run as “%s” in both languages', (suffixes, lossy) => {
  const [english, chinese] = ['en', 'zh'].map(spellingOf).map((one) => one.with(one.write('x←1', 'S1'), suffixes));
  expect(sceneOf(english).run.actions).toEqual(sceneOf(`write x←1 at S1, ${lossy}`).run.actions);
  expect(sceneOf(chinese).run.actions).toEqual(sceneOf(english).run.actions);
  expect(sceneOf(chinese).unaskedLosses).toEqual(sceneOf(english).unaskedLosses);
});
