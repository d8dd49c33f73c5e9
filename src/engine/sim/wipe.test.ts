import { describe, expect, test } from 'vitest';
import { NOTICE_TEXTS } from '../../i18n';
import { violationSentence } from '../../store/texts/violation-text';
import { clusterFacts, lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { en } from '../../testing/wording';
import { findViolations } from '../invariants';
import { runFromJson, runToJson } from '../share/run-json';
import { decodeRun, encodeRun } from '../share/run-link';
import { SECOND, simulateRaftRun } from '.';

const play = (...lines: string[]) => lessonOrThrow(lines.join('\n')).scenes[0];
const COMMITTED = ['servers 3', 'elect S1', 'write x←1 at S1, only to S3'];

describe('a server that loses its disk', () => {
  test('restarts without term, vote, log and snapshot', () => {
    const { run, end } = play(...COMMITTED, 'S1 sends heartbeats', 'snapshot S3', 'wipe S3');
    const { server, durable, status, store } = simulateRaftRun(run, end).hosts[2];
    const empty = { currentTerm: 0, votedFor: null, log: { index: 0 }, snapshot: null };
    expect([status, store.values.size]).toEqual(['up', 0]);
    expect(server).toMatchObject(empty);
    expect(durable).toMatchObject(empty);
  });

  test('stays down if it has crashed', () => {
    const { run, end } = play(...COMMITTED, 'crash S3', '清空 S3 的磁盘');
    expect(clusterFacts(run, end)).toMatchObject({ roles: 'l1 f1 down', terms: '1 - -' });
  });

  test.each([[[]], [['with conflict-hint']]])(
    'is not repaired by the leader that it has confirmed to: %j',
    (options) => {
      const { run, end } = play(...options, ...COMMITTED, 'wipe S3', 'write x←2 at S1');
      expect(clusterFacts(run, end + SECOND)).toMatchObject({ roles: 'l1 f1 f1', terms: '11 11 -' });
    },
  );

  test('is repaired by the next leader, or when it is added anew', () => {
    for (const lines of [
      ['S2 times out', 'S2 sends heartbeats'],
      ['remove S3', 'add S3'],
    ]) {
      const { run, end } = play(...COMMITTED, 'S1 sends heartbeats', 'wipe S3', ...lines);
      expect(clusterFacts(run, end).values).toMatch(/^1 /);
      expect(simulateRaftRun(run, end).hosts[2].server.log.index).toBeGreaterThan(0);
    }
  });

  test('is named as the cause of a violation, unless a rule is off', async () => {
    const harm = [...COMMITTED, 'wipe S3', 'crash S1', 'elect S2'];
    const texts = await NOTICE_TEXTS.load('en');
    const [kept, broken] = [play(...harm), play('without one-vote-per-term', ...harm)].map(
      ({ run, end }) => findViolations(run, end)[0],
    );
    expect(kept.proof.map(({ role }) => role)).toEqual(['committed', 'wiped', 'electedWithout']);
    expect(violationSentence(kept, texts)).toMatchInlineSnapshot(
      `"Leader Completeness was violated: S2 became the leader without entry 1 from term 1, which was committed. S3 lost its disk. No rule prevents this, because Raft assumes that disks don’t lose data."`,
    );
    expect(violationSentence(broken, texts)).not.toContain(en.safety.lostDisks([3]));
  });

  test('is kept in links, and in files of version 6', () => {
    const { run } = play(...COMMITTED, 'wipe S3');
    for (const read of [runFromJson(runToJson(run)), decodeRun(encodeRun(run))]) {
      expect(read).toEqual({ ok: true, value: run });
    }
  });
});
