import { describe, expect, test } from 'vitest';
import { recordingAroundLine } from '../../diagnose/logs';
import { traceOfRecording } from '../../diagnose/recordings';
import { explanationTopicOf } from '../../engine/trace/explain/transition-topics';
import { extendTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { stagePicture } from '../../picture/stage/stage-picture';
import { createMessageLineTracker, trackMessageLines } from '../../picture/timeline/message-lines';
import { LAPTOP_STAGE } from '../../testing/pictures/chapter-films';
import { loadScenario, type MemberLog, reportOn, SCENARIOS } from '../../testing/real-clusters/recorded-logs';
import { en } from '../../testing/wording';
import { nameOfMove, shownMoves } from '../ticks/ticks';

const english = loadAllTextsSync('en');

/** The picture at the start of each leadership in a report. */
function electionsIn(logs: readonly MemberLog[], arrangement: 'rows' | 'ring' = 'rows') {
  const [group] = reportOn(logs).groups;
  return group.leaderships.map((leadership) => {
    const excerpt = recordingAroundLine(group, leadership);
    if (!excerpt?.decoded.ok) throw new Error(`Term ${leadership.term} doesn't play.`);
    const { recording } = excerpt.decoded;
    const trace = traceOfRecording(recording, 'logs', null, null, excerpt.blindSpots);
    extendTrace(trace, trace.source.end);
    const moment = { trace, time: excerpt.at, view: { arrangement } };
    const { marks } = stagePicture(moment, null, { size: LAPTOP_STAGE, texts: english.stage });
    const discs = marks.flatMap((mark) =>
      mark.type === 'server' ? { ...mark, node: recording.nodes[mark.id - 1] } : [],
    );
    return { leadership, marks, discs, ...moment, transitions: transitionsBetween(trace, 0, trace.source.end) };
  });
}

describe('a picture reconstructed from log files', () => {
  test.each(SCENARIOS.filter((name) => /(kill|pause|terminate)-json/.test(name)))(
    'shows the new leader of %s, and no healthy server where one was really down',
    (name) => {
      const { truth, logs } = loadScenario(name);
      const victim = truth.operations.find(({ type }) => type !== 'start')?.member ?? '';
      const names = [victim, truth.ids[victim], truth.addresses?.[victim] ?? victim];
      for (const some of [logs, logs.filter((log) => !log.name.startsWith(victim))]) {
        const { discs, leadership } = electionsIn(some)[1];
        expect(discs.filter(({ look }) => look === 'leader').map(({ node }) => node)).toEqual([leadership.server]);
        // A server that is shutting down may still be handing over its leadership.
        if (name.includes('terminate')) continue;
        const down = discs.filter(({ node }) => names.some((one) => node.startsWith(one)));
        expect(down.map(({ termText }) => termText)).toEqual(['?']);
      }
    },
  );

  test('shows only the entries that lines mention, and claims no commits, losses, or snapshots', () => {
    const { marks } = electionsIn(loadScenario('etcd/kill-json').logs)[1];
    const entries = marks.filter((mark) => mark.type === 'entry');
    expect(entries.map(({ key, isNeutral }) => [key, isNeutral]).sort()).toEqual([
      ['cell 1 3 1', true],
      ['cell 2 8 2', true],
      ['cell 3 8 2', true],
    ]);
    const bands = marks.filter((mark) => mark.type === 'box' && mark.look === 'veil');
    expect(bands.map(({ key }) => key).sort()).toEqual(['veil 1', 'veil 1 start', 'veil 2 start', 'veil 3 start']);
    expect(marks.filter(({ key }) => key.startsWith('lost'))).toEqual([]);
  });

  test('doesn’t mark a silent server as the leader in the log table, or its messages as lost on the timeline', () => {
    const { marks, trace, transitions } = electionsIn(loadScenario('etcd/kill-json').logs, 'ring')[1];
    expect(marks.map(({ key }) => key).filter((key) => key.startsWith('leading row'))).toEqual(['leading row 3']);
    const tracker = createMessageLineTracker();
    const fates = new Set<string>();
    for (const one of transitions) trackMessageLines(tracker, trace, one, ({ fate }) => fates.add(fate));
    expect(fates).toEqual(new Set(['arrived', 'unknown']));
  });

  test('marks each server’s first start once, and doesn’t call it a restart', () => {
    const [{ trace, time }] = electionsIn(loadScenario('etcd/kill-json').logs);
    const texts = { common: en.common, ticks: en.playback.ticks };
    const labels = shownMoves(trace, 0, time).map((move) => nameOfMove(trace, move, texts).split(': ')[1]);
    expect(labels.sort()).toEqual(['S1 starts up', 'S2 starts up', 'S3 starts up']);
  });

  test('doesn’t use the simulator’s explanation of a crash, which says that the disk is safe', () => {
    const [{ transitions }] = electionsIn(loadScenario('etcd/wiped-json').logs);
    const crashes = transitions.filter(({ action }) => action?.type === 'crash');
    expect(new Set(crashes.map(explanationTopicOf))).toEqual(new Set(['sawCrash']));
  });
});
