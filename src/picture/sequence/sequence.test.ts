import { expect, test } from 'vitest';
import { loadScenario } from '../../content/load-scenario';
import { scenarioIdsOf } from '../../content/scenario-registry';
import { decodeRecording, traceOfRecording } from '../../diagnose/recordings';
import { findViolations } from '../../engine/invariants';
import { emptyRun } from '../../engine/protocols/default-config';
import { PROTOCOL_IDS } from '../../engine/protocols/protocol-ids';
import { qualifiedScenarioName } from '../../engine/protocols/scenario-name';
import { type Action, type AnyRun, defaultRunConfig, type Run, SECOND } from '../../engine/sim';
import { WORLD_ACTION_TYPES } from '../../engine/sim/run';
import { exportTrace } from '../../engine/trace/export/export-trace';
import { createTrace, extendTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { sequenceDiagramTexts as zh } from '../../i18n/zh/sandbox/sequence-diagram';
import { READER_RUN_LENGTH, readerRun, seedsOfTest, THEME_NAMES } from '../../testing/narration/reader-runs';
import { diagramOf, diagramOfLink } from '../../testing/pictures/diagram-helpers';
import { findFalseRows } from '../../testing/pictures/find-false-rows';
import { runsOf, sampleUnlessFull, TEST_SEED } from '../../testing/seeded-sample';
import { en } from '../../testing/wording';
import { arrowsSentIn } from './arrange-rows';
import { planSequence, sequenceAt, sequenceRange } from './build-sequence';
import { partitionBetween } from './connectivity';
import { isPassed } from './lost-arrows';
import { mermaidText } from './mermaid-text';
import { describeRow, rowTimes, timeLabel } from './row-texts';
import { layOutSequence, sequenceGrid } from './sequence-layout';
import { SequenceReader } from './sequence-reader';
import type { Sequence } from './sequence-types';

const linesOf = (sequence: Sequence) =>
  sequence.rows.map((row) => describeRow(row, sequence).replaceAll('\u00a0', ' '));

const traceOf = async (name: string) => createTrace((await loadScenario(name))!.run);

function expectTrue(run: AnyRun, until: number) {
  const trace = createTrace(run);
  for (const isOpen of [false, true]) expect(findFalseRows(diagramOf(trace, until, isOpen), trace)).toEqual([]);
}

const scenarios = PROTOCOL_IDS.flatMap((protocol) =>
  scenarioIdsOf(protocol).map((id) => qualifiedScenarioName(protocol, id)),
);

test.each(sampleUnlessFull(scenarios, 3))('the diagram of %s is true', async (name) => {
  const { run, until } = (await loadScenario(name))!;
  expectTrue(run, Math.min(until, 5 * SECOND));
});

test.each(
  sampleUnlessFull(THEME_NAMES, 1).flatMap((theme) => seedsOfTest(runsOf(4)).map((seed) => [theme, seed] as const)),
)('the diagram of a messy run is true: %s, seed %i', (theme, seed) =>
  expectTrue(readerRun(theme, seed), READER_RUN_LENGTH),
);

test.each(sampleUnlessFull(PROTOCOL_IDS, 2))(
  `%s is drawn truthfully with slow disks and duplicates, seed ${TEST_SEED}`,
  (protocol) => {
    const { config, actions } = readerRun('calm', TEST_SEED);
    const network = { ...config.network, loss: 50_000, duplication: 100_000 };
    const run = emptyRun(protocol, TEST_SEED, config.servers, { network, disk: { min: 1000, max: 9000 } });
    expectTrue(
      { ...run, actions: actions.filter(({ action }) => WORLD_ACTION_TYPES.includes(action.type)) },
      2 * SECOND,
    );
  },
);

test('the diagram of a recording is true', () => {
  const lines: string[] = [];
  exportTrace(readerRun('lostWrites', TEST_SEED), 2 * SECOND, (line) => lines.push(line));
  const decoded = decodeRecording(lines.join('\n'));
  if (!decoded.ok) throw new Error('The export is not a recording.');
  const trace = traceOfRecording(decoded.recording, 'trace', null);
  expect(findFalseRows(diagramOf(trace, 2 * SECOND), trace)).toEqual([]);
});

test('the checker notices wrong words, a wrong order, and missing rows', async () => {
  const trace = await traceOf('figure-8');
  const { note, message } = en.diagram;
  const errors = (sequence: Sequence) => findFalseRows(sequence, trace).join();
  const saying = (changes: object) => errors(diagramOf(trace, SECOND, false, { ...en.diagram, ...changes }));
  expect(saying({ note: { ...note, share: () => '3 of 5' } })).toContain('false note');
  expect(saying({ message: { ...message, voted: () => 'voted for S2' } })).toContain('false label');
  expect(saying({ message: { ...message, ok: 'ok #9' } })).toContain('false label');
  expect(saying({ note: { ...note, restarts: note.wiped } })).toContain('false note');
  expect(saying({ note: { ...note, restarts: 'wakes up' } })).toContain('false note');
  expect(saying({ message: { ...message, heartbeat: 'heartbeat, probably' } })).toContain('false label');
  expect(saying({ band: { ...en.diagram.band, heals: 'All is well' } })).toContain('false band');
  expect(saying({ fold: { ...en.diagram.fold, heartbeats: 'chatter', both: 'chatter' } })).toContain('false band');
  const whole = diagramOf(trace, SECOND);
  const reversed = errors({ ...whole, rows: whole.rows.toReversed() });
  for (const error of ['out of order', 'arrived earlier', 'reply above its request', 'not replicated yet'])
    expect(reversed).toContain(error);
  expect(errors({ ...whole, rows: whole.rows.slice(5) })).toMatch(/hidden change.*miscounted/);
});

test.each([
  ['split-vote', 'S4 got only 2 of 5 votes'],
  ['split-vote', 'S2 and S4 time out 2 more times in total without winning an election'],
  ['figure-8', 'S1 has #2 x←2 on a majority, but it’s from term 2, so it can’t commit it yet'],
  ['two-leaders', 'S1 can’t commit #4 x←7 with 2 of 5 acks'],
])('%s makes its point', async (name, point) => {
  expect(linesOf(diagramOf(await traceOf(name), 2 * SECOND)).join('\n')).toContain(point);
});

test.each<[Action, RegExp]>([
  [{ type: 'setClients', interval: 50_000 }, /commits \d\d more entries/],
  [{ type: 'isolate', server: 1 }, /S1 times out \d+ more times/],
])('repetition after %o is folded until it’s expanded', (action, summary) => {
  const clients = { ...defaultRunConfig().clients, interval: 0 };
  const trace = createTrace({ ...emptyRun('raft', 1, 5, { clients }), actions: [{ at: 1, action }] });
  const folded = linesOf(diagramOf(trace, 3 * SECOND));
  expect(folded.join()).toMatch(summary);
  expect(folded.length).toBeLessThan(40);
  expect(diagramOf(trace, 3 * SECOND, true).rows.length).toBeGreaterThan(100);
});

test.each([4, 5])('a write that races a heartbeat shows each follower’s first acknowledgment, seed %i', (seed) => {
  const operation = { type: 'put', key: 'x', value: '8' } as const;
  const actions = [{ at: 525_000, action: { type: 'clientRequest', client: 1, operation, to: null } }] as const;
  const run = { ...emptyRun('raft', seed, 5), actions };
  const sequence = diagramOf(createTrace(run), SECOND);
  expect(linesOf(sequence).join().match(/ok #2/g)).toHaveLength(4);
  const [aboveCommit] = mermaidText(sequence).split('commits #35;2');
  expect(aboveCommit.match(/-->>S\d: ok #35;2/g)).toHaveLength(2);
  expectTrue(run, SECOND);
});

test('a tall image repeats the names of its columns', async () => {
  const sequence = diagramOf(await traceOf('figure-8'), SECOND);
  const { rows } = layOutSequence(sequence, sequenceGrid(680, sequence.columns), 1000);
  expect(rows.filter(({ labels }) => labels.some(({ lines }) => lines[0] === 'S3'))).toHaveLength(2);
});

test('a split vote has no bent arrows', async () => {
  const sequence = diagramOf(await traceOf('split-vote'), SECOND, true);
  const { bent } = layOutSequence(sequence, sequenceGrid(390, sequence.columns));
  expect([...bent.keys()].filter(({ type }) => type.startsWith('RequestVote'))).toHaveLength(0);
  expect(linesOf(sequence).join()).toContain('S4 got only 2 of 5 votes in term 3');
});

test('a network that heals in quick stages gets one band', async () => {
  const lines = linesOf(diagramOf(await traceOf('figure-8'), SECOND));
  expect(lines.filter((_, i) => lines[i + 1] === 'The network heals.')).toEqual(['S5 crashes.', 'S1 crashes.']);
});

test('a row that happened before the one above it doesn’t turn back the clock', () => {
  const sequence = diagramOf(createTrace(emptyRun('raft', 7, 5)), 900_000);
  const times = rowTimes(sequence);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  const early = sequence.rows.findIndex(({ to }, i) => to < times[i] - 1000);
  expect(timeLabel(sequence.rows[early], times[early], sequence)).toBe(en.diagram.by(times[early]));
});

test('the reader’s write isn’t folded with the others', () => {
  const operation = { type: 'put', key: 'x', value: 'tea' } as const;
  const trace = createTrace({
    ...emptyRun('raft', 1, 5),
    actions: [
      { at: 1, action: { type: 'setClients', interval: 10_000 } },
      { at: SECOND, action: { type: 'clientRequest', client: 1, operation, to: null } },
    ],
  });
  expect(linesOf(diagramOf(trace, 2 * SECOND)).join()).toMatch(/more entries.*ok: x←tea.*more entries/);
});

test('a write that starts above a fold ends above it, and the fold names the requests still in flight', () => {
  const clients = { ...defaultRunConfig().clients, count: 2, interval: 10_000 };
  const trace = createTrace(emptyRun('raft', 1, 5, { clients }));
  const lines = linesOf(diagramOf(trace, SECOND));
  const indexes = (pattern: RegExp) => new Set(lines.flatMap((line) => pattern.exec(line)?.[0].match(/#\d+/g) ?? []));
  expect(indexes(/AppendEntries.*/)).toEqual(new Set(['#1', '#2', '#3']));
  expect(indexes(/commits.*/)).toEqual(indexes(/AppendEntries.*/));
  expect(lines.slice(-2)).toEqual([
    'S4 sends “ok: x←7 (client 2)” to the client.',
    'S4 commits 14 more entries. No result yet for z?',
  ]);
  const silent = { ...en.diagram, fold: { ...en.diagram.fold, waiting: () => 'more messages' } };
  expect(findFalseRows(diagramOf(trace, SECOND, false, silent), trace)).toEqual([
    expect.stringContaining('hidden request'),
  ]);
});

test('a duel of proposers is folded, and every ballot is counted', async () => {
  const trace = await traceOf('paxos/duel');
  const lines = linesOf(diagramOf(trace, SECOND));
  const ballots = transitionsBetween(trace, -1, SECOND).filter(({ rules }) => rules.includes('prepare'));
  const drawn = lines.filter((line) => line.includes('starts ballot'));
  expect(lines.length).toBeLessThan(30);
  expect(lines.at(-2)).toContain(`S1 and S5 start ${ballots.length - drawn.length} more ballots`);
});

test('a safety violation has a row below its cause', async () => {
  const trace = await traceOf('figure-8-unsafe');
  const violations = findViolations(trace.run as Run, SECOND);
  const planned = planSequence(new SequenceReader(trace, en.diagram), SECOND, undefined, violations);
  expect(linesOf(sequenceAt(planned, SECOND)).join('\n')).toContain(
    'S5 becomes leader in term 5.\nSafety violation: a leader is missing a committed entry',
  );
  expect(linesOf(sequenceAt(planned, violations[0].at - 1)).join()).not.toContain('Safety');
});

test('a range starts by saying how things stand', async () => {
  const whole = diagramOf(await traceOf('two-leaders'), 2 * SECOND);
  const heal = linesOf(whole).indexOf('The network heals.');
  expect(linesOf(sequenceRange(whole, heal, heal))).toEqual([
    expect.stringMatching(
      /^S1 is the leader in term 1. S3 is the leader in term 4. S1 and S2 have entries up to #5 y←0 \(term 1\)\..* A partition separates S1 and S2 from S3, S4, and S5\.$/,
    ),
    'The network heals.',
  ]);
});

const PARTITIONED_WRITES = '#run=AfDFePbQqNX2x8YCioq5fgmKmH_GAjrB1H_jAS1R736yHw';

test('a diagram ends with the writes that have gone unanswered, and the checker rejects any other', () => {
  const { sequence, trace } = diagramOfLink(`${PARTITIONED_WRITES}&t=1324.558`);
  const last = sequence.rows.at(-1)!;
  expect(last.band?.text).toBe(en.diagram.band.unanswered(['x←3', 'x←5']));
  expect(findFalseRows(sequence, trace)).toEqual([]);
  const answered = { ...last, band: { kind: 'plain', text: en.diagram.band.unanswered(['x←8']) } } as const;
  expect(findFalseRows({ ...sequence, rows: sequence.rows.with(-1, answered) }, trace)).toHaveLength(1);
  expect(diagramOfLink(`${PARTITIONED_WRITES}&t=340`).sequence.rows.at(-1)?.band).toBeUndefined();
});

test('a lost copy of a broadcast turns off the line that its other copies continue on', () => {
  const { sequence } = diagramOfLink(`${PARTITIONED_WRITES}&t=700`);
  const { rows } = layOutSequence(sequence, sequenceGrid(600, sequence.columns));
  const passed = rows.flatMap(({ row, state }) =>
    arrowsSentIn(row.events).flatMap((arrow) =>
      arrow.loss && isPassed(arrow, row, state.links) ? `${arrow.type} ${arrow.from}→${arrow.to}` : [],
    ),
  );
  expect(passed).toEqual(['RequestVote 5→3', 'RequestVote 5→4', 'AppendEntries 5→3', 'AppendEntries 5→4']);
});

test('a lost message passes the servers on its own side and ends at the partition', () => {
  const links = { sides: [1, 2, 1, 2, 2], cuts: [] };
  expect([2, 3, 5].map((to) => partitionBetween(links, 1, to))).toEqual([1.5, null, 3.5]);
  expect(partitionBetween(links, 5, 3)).toBe(3.5);
});

test.each([en.diagram, zh])('the labels of nine servers fit a phone without overlapping: $title', (texts) => {
  const { actions } = readerRun('calm', TEST_SEED);
  const sequence = diagramOf(createTrace({ ...emptyRun('raft', TEST_SEED, 9), actions }), 2 * SECOND, false, texts);
  for (const { labels } of layOutSequence(sequence, sequenceGrid(360, sequence.columns)).rows)
    for (const a of labels) {
      expect(a.x >= 0 && a.x + a.width <= 360).toBe(true);
      expect(a.lines.join()).not.toContain('…');
      expect(
        labels.filter(
          (b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height,
        ),
      ).toEqual([a]);
    }
});

test('Mermaid labels wrap to the length of their arrows', async () => {
  const text = mermaidText(diagramOf(await traceOf('figure-8'), SECOND));
  expect(text).toContain('S5->>S4: AppendEntries<br/>#35;2 x←3,<br/>after #35;1 (term 1)\n');
  expect(text).toContain('S5->>S2: AppendEntries #35;2 x←3, after #35;1 (term 1)\n');
});

test('Mermaid keeps a word that is too long for a line', async () => {
  const word = 'w'.repeat(80);
  expect(mermaidText(diagramOf(await traceOf('figure-8'), 0), word)).toContain(word);
});

test('names and values stay text in Mermaid', () => {
  const operation = { type: 'put', key: 'x', value: '#1;<b>%%\n`' } as const;
  const actions = [{ at: 1, action: { type: 'clientRequest', client: 1, operation, to: 1 } }] as const;
  const run = { ...emptyRun('raft', 1, 3, { names: ['a;b', 'end', 'wrap:'] }), actions };
  const text = mermaidText(diagramOf(createTrace(run), 50_000));
  expect(text).toContain('S1 as a#59;b\n  participant S2 as end\n  participant S3 as wrap#58;\n');
  expect(text).toContain('Client->>S1: x←#35;1#59;#60;b#62;#37;#37; #96;\n');
});

test('a diagram that starts in the middle of a run has no reply without its request', () => {
  const trace = createTrace({
    ...emptyRun('raft', 1, 5),
    actions: [{ at: 1, action: { type: 'setClients', interval: 50_000 } }],
  });
  extendTrace(trace, 20 * SECOND);
  for (const keyframe of [1, 2].map((i) => trace.keyframes[i])) {
    const reader = new SequenceReader(trace, en.diagram, keyframe);
    reader.readTo(keyframe.time + SECOND);
    const replies = reader.events.flatMap((event) =>
      event.type === 'send' && event.arrow.type === 'AppendEntriesResponse' ? event.arrow : [],
    );
    expect(new Set(replies.map(({ request }) => request?.type))).toEqual(new Set(['AppendEntries']));
  }
});
