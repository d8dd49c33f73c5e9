import { max, range } from 'd3';
import { describe, expect, test } from 'vitest';
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { notesOfReplay } from '../../engine/scenario-text/compile/compile-scenario';
import { writeScenario } from '../../engine/scenario-text/from-run/write-scenario';
import { spellingOf } from '../../engine/scenario-text/syntax/line-spelling';
import { withoutNoteLines } from '../../engine/share/note-lines';
import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND as MS,
  type Run,
  withBookmarks,
  withMove,
} from '../../engine/sim';
import { draftTexts as en } from '../../i18n/en/scenario-text/drafts';
import { draftTexts as zh } from '../../i18n/zh/scenario-text/drafts';
import { falseDraftClauses } from '../../testing/narration/draft-claims';
import { textOf } from '../../testing/narration/facts';
import { entriesOf, historyOf, isBlocked, type RunPast, type World } from '../../testing/narration/history';
import { READER_RUN_LENGTH, readerRun, THEME_NAMES } from '../../testing/narration/reader-runs';
import {
  inventedDeeds,
  inventedLosses,
  inventedRefusals,
  outOfOrder,
  type Told,
  toldIn,
  unmentionedMoves,
  untoldCommits,
  untoldOverwrites,
} from '../../testing/narration/story-checks';
import { type Acting, actedRun, directing, hastyRun, impatientRun } from '../../testing/runs/acted-runs';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { IS_FULL_TEST, runsOf, sampleUnlessFull, TEST_SEED } from '../../testing/seeded-sample';
import { captionedScenario, scenarioOfRun, stretchesOf } from './run-scenario';
import { captionAt, captionedStepsOf, draftCaption, summaryOfStretch } from './run-steps';

/** What a picture shows of a cluster, from the index that the scenario's logs start at. */
const pictureOf = (world: World, count: number, firstIndex = 1) =>
  world.servers.slice(0, count).map(({ id, status, role, currentTerm, votedFor, commitIndex, log }) => ({
    state: [status, role.replace('precandidate', 'follower'), currentTerm, votedFor],
    commit: role === 'leader' ? commitIndex : null,
    log: entriesOf(log)
      .filter(({ index }) => index >= firstIndex)
      .map(
        ({ term, command }) =>
          `${term} ${command.type === 'noop' ? 'no-op' : (textOf(command) ?? Reflect.get(command, 'text'))}`,
      ),
    cutFrom: range(1, count + 1).filter((other) => other !== id && isBlocked(world, id, other)),
  }));

/** The sentences that have to be in the run's own order, and not only in the figure's. */
const TURNS = ['timedOut', 'won', 'deposed', 'statusChange'];

const lastCommittedIn = ({ worlds }: RunPast) =>
  max(worlds, ({ servers }) => max(servers, ({ commitIndex }) => commitIndex)) ?? 0;

/** Converts a run, and checks every step and every draft of the compiled text. */
function convert(run: Run, until: number, texts = en) {
  const written = writeScenario(run, until, spellingOf(texts.language)) ?? expect.fail('The run was refused.');
  const converted = captionedScenario(written, run, texts);
  if (!converted.ok) return expect.fail(converted.message);
  const { scenes } = lessonOrThrow(converted.text);
  const original = historyOf(run, until);
  const { opening, steps: slides } = captionedStepsOf(run, until, texts) ?? expect.fail('The run has no steps.');
  const count = run.config.voters || run.config.servers;
  const stretches = stretchesOf(written, run);
  const withRandomLosses = original(until).steps.map((step) => ({
    ...step,
    events: step.events.filter((one) => one.type === 'lose' && one.reason === 'loss'),
  }));
  const story: Told[] = [];
  let reached = opening;
  for (const [i, scene] of scenes.entries()) {
    const history = historyOf(scene.run, scene.end);
    const lossesIn = (from: number, at: number, span: [number, number]) => {
      const shown = history(at).steps.filter((one) => one.at > from);
      // A message that only a later move destroys isn't lost yet, but one that the network happens to lose is.
      const [untouched, real] = [[...original(span[1]).steps, ...original(span[1]).future()], withRandomLosses].map(
        (steps) => inventedLosses(shown, scene.unaskedLosses, steps, span),
      );
      return untouched.filter((loss) => real.includes(loss));
    };
    expect(
      inventedRefusals(history(scene.end).steps, [...original(until).steps, ...original(until).future()]),
      converted.text,
    ).toEqual([]);
    expect(inventedDeeds(history(scene.end).steps, original(until).steps), converted.text).toEqual([]);
    const start = written.scenes[i].steps.at(0);
    expect(lossesIn(-1, scene.start, [-1, start?.step.at ?? until]), converted.text).toEqual([]);
    for (const [k, { step }] of written.scenes[i].steps.entries()) {
      const { from, at, line, sentence } = scene.steps[k];
      const where = `${sentence.text} in line ${line} of\n${converted.text}`;
      const [shown, wanted] = [history(at), original(step.at)].map(({ now }) =>
        pictureOf(now, count, scene.table.firstIndex),
      );
      expect(shown, where).toEqual(wanted);
      const [ownCommit, realCommit] = [history(at), original(step.at)].map(lastCommittedIn);
      expect(ownCommit, where).toBeLessThanOrEqual(Math.max(realCommit, scene.table.firstIndex - 1));
      expect(lossesIn(from, at, [reached, step.at]), where).toEqual([]);
      const span = { from: reached, at: step.at };
      reached = step.at;
      const source = stretches[i][k].run === run ? original : history;
      const sentences = summaryOfStretch(stretches[i][k], step);
      expect(
        sentences.flatMap((one) => falseDraftClauses(one.part, (one.isOfRun ? original : source)(one.at), one.from)),
        where,
      ).toEqual([]);
      // A sentence about the run itself has the run's times, which can't be compared with the figure's.
      const [shownOnes, others] = [undefined, true].map((is) => sentences.filter(({ isOfRun }) => isOfRun === is));
      const caption = toldIn(shownOnes, source(stretches[i][k].at));
      expect(outOfOrder(caption), where).toEqual([]);
      const turns = sentences.flatMap((one) => (TURNS.includes(one.part.type) ? { ...one, ...span } : []));
      expect(outOfOrder(toldIn(turns, original(step.at))), where).toEqual([]);
      story.push(...caption, ...toldIn(others, original(step.at)));
      expect(sentence.text).not.toMatch(/\d ms|毫秒/);
    }
  }
  const end = converted.warning === null ? until : reached;
  if (converted.warning === null) expect(reached).toBe(slides.at(-1)?.at ?? opening);
  // A figure has no spare servers, so it can't show what happens to them or their links.
  const isShown = (move: Action) =>
    ('from' in move ? [move.from, move.to] : 'server' in move ? [move.server] : []).every((id) => id <= count);
  expect(unmentionedMoves(story, original(until), opening, end).filter(isShown), converted.text).toEqual([]);
  if (original(until).worlds.every(({ options }) => options.off.length === 0)) {
    expect(untoldCommits(story, original(until), opening, end), converted.text).toEqual([]);
    expect(untoldOverwrites(story, original(until), opening, end), converted.text).toEqual([]);
  }
  return { ...converted, scenes, captions: scenes.flatMap(({ steps }) => steps.map(({ sentence }) => sentence.text)) };
}

const runOf = (link: string): Run => {
  const decoded = decodeAnyRun(link);
  return decoded.ok ? (decoded.value as Run) : expect.fail(link);
};

const withMoves = (run: Run, ...moves: [ms: number, action: Action][]) =>
  moves.reduce((longer, [ms, action]) => withMove(longer, ms * MS, [action]), run);

const LED = withMoves(createRaftRun(1), [10, { type: 'expireTimer', server: 1 }]);
const crash = (server: number): Action => ({ type: 'crash', server });
const write = (value: string, to = 1): Action => ({
  type: 'clientRequest',
  client: 1,
  operation: { type: 'put', key: 'x', value },
  to,
  once: true,
});

describe('a random run matches its scenario at every step, and no draft is false', () => {
  const seeds = range(TEST_SEED, TEST_SEED + (IS_FULL_TEST ? 200 : 4));
  test.each<[Acting | 'impatient', number]>([
    ['hand', 0],
    ['play', 0.25],
    ['both', 0.25],
    ['impatient', 0.25],
  ])('%s, of which at most %s need a second table', { timeout: 600_000 }, (acting, share) => {
    const withTables = seeds.filter((seed) => {
      const { run, until } = acting === 'impatient' ? impatientRun(seed) : actedRun(acting, seed);
      return convert(run, until, seed % 3 === 0 ? zh : en).scenes.length > 1;
    });
    expect(withTables.length, `${withTables}`).toBeLessThanOrEqual(share * seeds.length);
  });

  test('with timeouts among hasty moves', { timeout: 600_000 }, () => {
    for (const seed of seeds.slice(0, runsOf(80))) {
      const { run, until } = hastyRun(seed);
      convert(run, until);
    }
  });

  test.each(sampleUnlessFull(THEME_NAMES, 1))('with every kind of action: %s', { timeout: 600_000 }, (theme) => {
    for (const seed of seeds.slice(0, runsOf(8))) convert(readerRun(theme, seed), READER_RUN_LENGTH);
  });
});

test('a write is committed if the run committed it just before its leader stepped down', () => {
  const { run, until } = hastyRun(68);
  expect(convert(run, until).text).toMatch(/x←12[^>]*committed/);
});

test('a request that no line reproduces is still told', () => {
  const { run, until } = actedRun('play', 173);
  expect(convert(run, until).text).toContain('The client sends x←26 to S3.');
});

test('a write that’s overwritten in its own step is still appended first', () => {
  expect(convert(readerRun('overlapping', 6), READER_RUN_LENGTH).text).toMatch(/S6 appends x←13\..*overwrites x←13/);
});

test('an answer from an older term isn’t a vote on its way', () => {
  expect(convert(readerRun('timing', 7), READER_RUN_LENGTH).text).not.toContain('in term 14. S1 and S3 have voted');
});

test('Figure 8 by hand takes about a dozen steps', () => {
  const store = directing(createRaftRun(1), 0);
  const talk = (server: number, ...others: number[]) => others.map((to): Action => ({ type: 'talk', server, to }));
  const append = (server: number, value: string): Action => ({
    type: 'submit',
    server,
    operation: { type: 'put', key: 'x', value },
  });
  const restart = (server: number): Action => ({ type: 'restart', server });
  const story = [
    ...[talk(1, 2, 3), append(1, 'tea'), talk(1, 2), crash(1), talk(5, 4, 3, 3, 4), append(5, 'milk'), crash(5)],
    ...[restart(1), talk(1, 3, 3, 2, 3), crash(1), restart(5), talk(5, 3, 3, 4, 2, 3)],
  ];
  for (const action of story.flat()) store.act(action);
  expect(convert(store.getState().session.run as Run, store.time()).text).toMatchInlineSnapshot(`
    "# S1 crashes during a write, and S5 overwrites x←tea
    servers 5

    > S1 wins term 1 with votes from S2 and S3.
    S1 times out, sent only to S2 S3

    > S1 appends x←tea and replicates it to S2. Two of five servers is not a majority.
    write x←tea at S1, sent only to S2

    > The leader, S1, crashes.
    crash S1

    > S5 wins term 2 with votes from S3 and S4.
    S5 times out, sent only to S3 S4
    S5 times out, sent only to S3 S4

    > S5 appends x←milk. No other server has it.
    write x←milk at S5, not sent

    > The leader, S5, crashes.
    crash S5

    > S1 restarts. S1 wins term 3 with votes from S2 and S3.
    restart S1
    S1 times out, sent only to S3
    S1 times out, sent only to S3
    S1 asks S2 for its vote

    > x←tea is on three of five servers but isn’t committed. S1 only counts entries from its own term, not term 1.
    S1 sends heartbeats, sent only to S3

    > The leader, S1, crashes.
    crash S1

    > S5 restarts.
    restart S5

    > S5 wins term 4. Its last entry is from a later term than S3’s, so S3 votes for it. x←tea reached a majority but was never committed, so S5 can overwrite it.
    S5 times out, sent only to S3
    S5 times out, sent only to S3
    S5 asks S4 for its vote

    > S5 overwrites x←tea on S2 and S3. That entry was never committed.
    S5 sends heartbeats, sent only to S2 S3
    "
  `);
});

test('a partition with Play reads as a teacher would tell it, in both languages', () => {
  const run = runOf('Af3jVNHQiG7bA4IyYV_jAUTqdf_jAR5NLLy06w');
  expect([en, zh].map((texts) => convert(run, 1160 * MS, texts).text).join('\n')).toMatchInlineSnapshot(`
    "# S2 and S3 are cut off, and S5 overwrites x←8
    servers 5
    with no-op
    S2 times out
    S2 sends heartbeats

    > S2 and S3 are cut off from the rest.
    cut S2 S3

    > S2 appends x←8 and replicates it to S3. It can’t reach a majority, so x←8 stays uncommitted.
    write x←8 at S2

    > S5 wins term 2 with votes from S1 and S4. S2 still thinks it’s the leader.
    S5 times out

    > S5 appends x←3 and replicates it to S1 and S4. A majority has it, so it’s committed.
    write x←3 at S5

    > The network heals.
    heal

    > S2 learns about term 2 and steps down. S5 overwrites x←8 on S2 and S3. That entry was never committed.
    S5 sends heartbeats

    # S2 和 S3 被隔离，S5 覆盖 x←8
    5 个节点
    启用 no-op
    S2 超时
    S2 发送心跳

    > S2 和 S3 与其余节点断开了。
    分区 S2 S3

    > S2 追加了 x←8，并把它复制给 S3。S2 联系不上多数派，所以这个条目无法提交。
    向 S2 写入 x←8

    > S5 得到 S1 和 S4 的选票，当选任期 2 的领导者。S2 还以为自己是领导者。
    S5 超时

    > S5 追加了 x←3，并把它复制给 S1 和 S4。多数派已存下，所以这个条目已提交。
    向 S5 写入 x←3

    > 网络恢复了。
    网络恢复

    > S2 得知已经到了任期 2，于是退位。S5 覆盖了 S2 和 S3 上的 x←8。被覆盖的条目从未提交过。
    S5 发送心跳
    "
  `);
});

/** A link's steps, each as its caption followed by its lines. */
const stepsOfLink = (link: string, ms: number) => {
  const { text, scenes, warning } = convert(runOf(link), Math.round(ms * MS));
  expect([scenes.length, warning]).toEqual([1, null]);
  return text.trimEnd().split('\n\n').slice(1);
};

describe('a newcomer who clicks while the cluster plays', () => {
  test('sees a crash after the write that it interrupts', () => {
    expect(stepsOfLink('AcKXyEmQUnq_4wFGNEB2Hg', 716.095).slice(0, 2)).toEqual([
      '> S5 appends x←8. No other server has it.\nwrite x←8 at S5, until S5 hears',
      '> The leader, S5, crashes. x←8 was already in flight, so it still reaches S1, S2, S3, and S4.\ncrash S5\ngo on',
    ]);
  });

  test('is told of every crash and heal, in order', () => {
    const captions = stepsOfLink('AQKQx3i9seCwnEN6WoDgsJxAPjbu5OIAAMx-', 1567.139).join('\n');
    expect(`${captions.match(/cut off|heals|S\d, crashes/g)}`).toBe(
      'cut off,heals,cut off,S4, crashes,heals,S1, crashes',
    );
  });

  test('loses no replies by writing right after a win', () => {
    expect(stepsOfLink('AfSwFdmQiMgfB8YCi0lWw5L5_4wEc0nwZYB7kA', 910.725).join()).not.toMatch(/lost|, only to/);
  });

  test('can press Read', () => {
    expect(stepsOfLink('AQEQc_DR8YAboysNsfxhLYwwN6M', 1800)[1]).toBe(
      '> S4 answers x = tea. The read goes through the log, like a write.\nwrite x? at S4',
    );
    expect(convert(runOf('AQEQc_DR8YAboysNsfxhLYwwN6M'), 1800 * MS, zh).warning).toBeNull();
  });

  test('can restart a server during an election', () => {
    const link = 'A4Bon9C5gLCXJslYN00jHACv6knqyAVEiovPtIpynj9t13H2AaAR2Ip8lHXQ0MMRUl4FpqI';
    expect(stepsOfLink(link, 2090.801).slice(2, 4)).toEqual([
      '> S2 is a candidate in term 2, with only its own vote.\nS2 times out, until sent',
      '> S1 restarts. S2 wins the election for term 2.\nrestart S1\ngo on',
    ]);
  });

  test('isn’t told that a write was committed along with a later one, if the no-op did it', () => {
    expect(stepsOfLink('AfXk6ZEQqTvKT4wFFBCywmWP_xgI4J4zlL_k_jCQmi0', 879.411).join()).toMatch(
      /appends x←3[^>]* So is x←8, which came earlier\./,
    );
  });

  test('is told that a write was sent before the partition that overtakes it', () => {
    const run = withMoves(LED, [200, write('1')], [201, { type: 'isolate', server: 3 }]);
    expect(convert(run, 300 * MS).captions.join(' ')).toMatch(/S3 is cut off.*had already sent x←1\. S1 appends x←1/);
  });

  test('sees no heartbeat of a leader that never sent it, and no client that contradicts the caption', () => {
    const { text } = convert(runOf('Aca5jT0RBn0bTAG1fxgKK8sD7j5_4wEdLtyOQQ_xjQZHbxHz5gCxiQ'), 599_336);
    expect(text).toContain('> The client sends x←3 to S3.\nhide client');
    expect(text).not.toContain('S3 sends heartbeats');
  });

  test('is told of a write to a follower, and of a timeout in isolation', () => {
    const story = stepsOfLink('Ae16yh-RB-m6ggKDS78EMnD9e3-gI5pVX4wdfXF-B-MaCI9c8MZT', 724.195).join('\n');
    expect(story).toContain('> The client first sent x←3 to S2. S1 appends x←3');
    expect(story).toContain('> S5 is cut off from the rest. S5 is a candidate in term 2,');
  });

  test('sees no commit by a leader that stepped down before its acks arrived', () => {
    const { text } = convert(runOf('BwAABNAABrAD7F82KFCpgOc3ZbMuX2qlw8wL0ER-6VUMM1TLHHZoeNc6pJ95fg'), 751_663);
    expect(text).not.toMatch(/now committed|it’s committed/);
  });

  test('is told of a read in a step that’s a table', () => {
    const { captions } = convert(runOf('AeDp0QMREX3_4wFFw4Jk2Oj8YSO6At8lIKAjAKL1'), 642_715);
    expect(captions[3]).toMatch(/^The client had already asked for x\. S1 appends/);
  });

  test('is told of a timeout before what it causes, and of every server that got a write', () => {
    expect(convert(runOf('Afo6J4JQ0niz4wFERmu__GAjlwJievICUP0j'), 837_872).captions[0]).toBe(
      'S1 appends x←8 and replicates it to S2. S3 times out. S1 learns about term 2 and steps down. S3 can’t win term 2 because its log is behind. S4 and S5 have x←8 by now, too.',
    );
  });

  test('isn’t told that a write was rejected, if the leader appended it just before it stepped down', () => {
    const { text } = convert(runOf('AeRCwJHRB3YAI-MBRVEzwhtWV3Ae-CxTJ_4wmZ0l2C7fp_d_GAjwBsM'), 827_734);
    expect(text).toContain('S5 appends x←3');
    expect(text).not.toMatch(/rejects x←3|S1 asks S4/);
  });

  test('is told of two timeouts in their order', () => {
    const { captions } = convert(
      runOf('BwAABMgAawAB3_CRc5EndFpBhV7slXtAUOob2FSLcrAK38QYAA7hqAAPjAR2-ffjCWDX-A'),
      550_726,
    );
    expect(captions[0]).toContain('S1 times out. S2 times out. S5 learns about term 2');
  });

  test('is told that a read was sent before the timeout that overtakes it', () => {
    const { text } = convert(runOf('Ac12w2tRB-5OZ8YCipDT-CY8i_xhKHz9zMvjADavCMn8YCOqo3yA9nY'), 725_183);
    expect(text).toContain('The client had already asked for x.');
  });

  test('is told of a timeout before the win that it leads to', () => {
    const { captions } = convert(runOf('AcouAMiQ8u5NjfGAooxzPQBfjAR5LEUPxhMAO8w'), 727_235);
    expect(captions[0]).toMatch(/S5 times out\. S5 wins the election for term 3\.$/);
  });

  test('is told of a timeout that had to wait for the timers to start again', () => {
    const { captions } = convert(runOf('AfkJRBJRBvsWAfGAouSx_jCWbV8EwwbyZGwjJteUkOgI5wWPQEpACA'), 478_467);
    expect(captions[0]).toContain('S1 times out. S3 times out. S4 learns about term 2');
  });

  test('isn’t told that a write was sent earlier, if it’s already in its turn', () => {
    const { captions } = convert(runOf('AeU13c-Q8X19g_GAolBfVBCZ5BARiUCD9w'), 802_552);
    expect(captions[1]).toMatch(/^The client sends x←8 to S2\. S3 crashes\./);
  });

  test('is told of a restart before the step-down that it precedes', () => {
    const { text } = convert(runOf('Ae9BQGHQ6F_5T4wFGRpU_jGgwcUfGOCb-MBHmf1XBB8_kBzkgJN6'), 977_991);
    expect(text).toContain('S2 restarts. S5 learns about term 3');
  });

  test('is told that a stale read was sent before the timeout that overtakes it', () => {
    const { captions } = convert(runOf('Af3zsmzRBvshufGAotV7-MBHacPwTF2_bnboCWLkP4vhn_-MaK3z9oCWPg'), 668_065);
    expect(captions.at(-1)).toMatch(/^S3 times out\. The client had already asked for x\. S4 answers/);
  });

  test('is told of a write that never arrives', () => {
    expect(convert(withMoves(LED, [200, write('1')], [203, crash(1)]), 250 * MS).captions.slice(1)).toEqual([
      'The client sends x←1 to S1.',
      'The leader, S1, crashes. S1 is down, so it doesn’t get the client’s request.',
    ]);
  });
});

/** What the editor warns about in a text of one scene. */
const warningsOf = (text: string) => notesOfReplay(lessonOrThrow(text), 0).map(({ type }) => type);

describe('a reader who cuts off the leader, crashes the next one, and writes during an election', () => {
  const link = 'AfAmwbuQ5_H44cEwpA_jAUVt0V_GAjmlVcF3I9kDVkh8-gJQnF4';

  test('sees only the partition in its step', () => {
    expect(stepsOfLink(link, 849.985)[0]).toBe('> S3 and S4 are cut off from the rest.\ncut S3 S4');
  });

  test('is told of the votes in flight, and of the rejected write', () => {
    expect(convert(runOf(link), 849_985).captions.slice(6, 8)).toEqual([
      'S1 is a candidate in term 3. S2 restarts. S2, S3, S4, and S5 have voted for S1, and their votes are on the way.',
      'The client sends x←5 to S2. S1 wins the election for term 3. S2 isn’t the leader, so it rejects x←5.',
    ]);
  });

  test.each([en, zh])('gets no warning, as long as a caption tells of the rejection', (texts) => {
    const { text } = convert(runOf(link), 849_985, texts);
    const untold = text.replace(texts.facts.rejected({ server: 2, write: 'x←5' }), '');
    expect([text, untold].map((one) => warningsOf(one).length)).toEqual([0, 1]);
  });
});

test('a write that waited for a leader is told as a retry, and every write’s commit is told', () => {
  const link = 'BwAAA8QBrAHGVBqmQQd4TxD4wFFW_HC0nroCN18Hyu4yv8QIAA7hKAAPjASznh9-MaCQ3mU';
  expect(convert(runOf(link), 1_039_600).captions.slice(-3)).toEqual([
    'The client has been retrying x←3. S2 appends x←3. No other server has it.',
    'S2 appends x←5 and replicates it to every follower. A majority has it, so it’s committed. So are x←8 and x←3, which came earlier.',
    'S2 answers x = 5. A majority confirms the leader first.',
  ]);
});

test('each retry is told before its own request', () => {
  const { run, until } = impatientRun(6);
  expect(convert(run, until).captions.at(-1)).toMatch(/retrying x←16.*appends x←16.*retrying its read.*answers x = 16/);
});

describe('a read that a server answers by itself', () => {
  const link = 'AcNw5LKRB_Gi8fGAozEzvEsBPRol-bfBBZ4PE4f8QQAAfGAjpuJjAMvO';
  const read = (mode: 'stale' | 'lease', to: number): Action => ({
    type: 'clientRequest',
    client: 1,
    operation: { type: 'read', key: 'x', mode },
    to,
    once: true,
  });

  test('is told in its turn, and the story goes on', () => {
    expect(stepsOfLink(link, 793.999).join()).toMatch(
      /S3 wins.*retrying its read.*S3 answers x = 8.*x←3.*S5 restarts/s,
    );
    expect(convert(runOf(link), 793_999, zh).warning).toBeNull();
  });

  test('gets its own step in a quiet cluster, whose picture shows the value', () => {
    const run = withMoves(LED, [200, write('1')], [400, read('stale', 2)], [500, crash(3)]);
    const { captions, scenes } = convert(run, 501 * MS);
    expect(captions.slice(2)).toEqual([
      'S2 answers x = 1. It doesn’t check with a majority, so the value could be stale.',
      'S3 crashes.',
    ]);
    const { at } = scenes[0].steps[2];
    expect(historyOf(scenes[0].run, at)(at).now.servers[1].lastApplied).toBe(2);
  });

  test('is called stale if it misses a committed write', () => {
    const run = withMoves(LED, [190, { type: 'isolate', server: 2 }], [200, write('1')], [270, read('stale', 2)]);
    expect(convert(run, 300 * MS).captions.at(-1)).toBe(
      'S2 answers that x is empty, but x = 1 is already committed. That’s a stale read.',
    );
  });

  test('never ends an impatient reader’s story, and is always told', { timeout: 600_000 }, () => {
    for (const seed of range(TEST_SEED, TEST_SEED + runsOf(30))) {
      const { run, until } = impatientRun(seed, 5);
      const last = run.actions.at(-1)?.at ?? 0;
      const asked = withMove(run, Math.min(until, last + 1 + (seed % 7) * 20 * MS), [read('stale', 1 + (seed % 3))]);
      const { warning, text } = convert(asked, until + 100 * MS);
      expect([warning, text], `seed ${seed}`).toEqual([null, expect.stringMatching(/S\d answers|asks S\d for x/)]);
    }
  });

  test('is told even if no server gets it', () => {
    const run = withMoves(LED, [200, crash(2)], [250, read('stale', 2)]);
    expect(convert(run, 300 * MS).captions.at(-1)).toBe('The client asks S2 for x.');
  });

  test.each([
    [true, 'It relies on its lease instead of checking with a majority.'],
    [false, 'A majority confirms the leader first.'],
  ])('says how a lease read is answered, if leases are on: %s', (stickyLeader, how) => {
    const run = { ...LED, config: { ...LED.config, options: { ...LED.config.options, stickyLeader } } };
    const { captions } = convert(withMoves(run, [200, write('1')], [400, read('lease', 1)]), 500 * MS);
    expect(captions.at(-1)).toBe(`S1 answers x = 1. ${how}`);
  });
});

describe('a heartbeat that spreads the commit index', () => {
  const takeover: [number, Action][] = [
    [400, crash(1)],
    [420, { type: 'expireTimer', server: 2 }],
  ];
  const stepsOf = (...moves: [number, Action][]) =>
    convert(withMoves(LED, ...moves, ...takeover), 470 * MS)
      .text.split('\n\n')
      .slice(2, -1);

  test('ends the step of that commit, instead of leaving the leader as it crashes', () => {
    expect(stepsOf([200, write('1')])).toEqual([
      expect.stringMatching(/\nwrite x←1 at S1\nS1 sends heartbeats$/),
      '> The leader, S1, crashes.\ncrash S1',
    ]);
  });

  test('gets its own step if another move has come since', () => {
    expect(stepsOf([200, write('1')], [262, crash(5)]).slice(1)).toEqual([
      '> S5 crashes.\ncrash S5',
      '> S1 tells S2, S3, and S4 that x←1 is committed.\nS1 sends heartbeats',
      '> The leader, S1, crashes.\ncrash S1',
    ]);
  });
});

test('a drag that only brings the commit index gets a step that says so', () => {
  const store = directing(createRaftRun(1), 0);
  const talk = (to: number): Action => ({ type: 'talk', server: 1, to });
  const append: Action = { type: 'submit', server: 1, operation: { type: 'put', key: 'x', value: 'tea' } };
  for (const action of [talk(2), talk(3), append, talk(2), talk(3), talk(2)]) store.act(action);
  const { text } = convert(store.getState().session.run as Run, store.time());
  expect(text.split('\n\n').at(-1)).toBe(
    '> S1 tells S2 that x←tea is committed.\nS1 sends heartbeats, sent only to S2\n',
  );
});

test.each([
  [
    'write x←1 at S1, sent only to S2\ncrash S1\nrestart S1\ncut S3\nheal',
    'S1 appends x←1 and replicates it to S2. The leader, S1, crashes. S1 restarts. S3 is cut off from the rest. The network heals.',
  ],
  [
    'crash S2\ncrash S3\nwrite x←1 at S2',
    'S2 and S3 crash. The client sends x←1 to S2. S2 is down, so it doesn’t get the client’s request.',
  ],
  ['write x←1 at S1, not sent', 'S1 appends x←1. No other server has it.'],
  [
    'write x←1 at S1, sent only to S2, replies lost',
    'S1 appends x←1 and replicates it to S2. Two of five servers is not a majority. S1 doesn’t hear back.',
  ],
  ['transfer leadership to S2', 'S1 starts to transfer leadership to S2. S2 wins the election for term 2.'],
])('a step of several lines is told in order: %j', (lines, caption) => {
  const [{ run, steps, unaskedLosses }] = lessonOrThrow(`servers 5\nelect S1\n>\n${lines}`).scenes;
  expect(draftCaption({ run, ...steps[0], untold: unaskedLosses }, en)).toBe(caption);
});

test('a commit is told before an overwrite that follows it', () => {
  const [{ run, steps, unaskedLosses }] = lessonOrThrow(
    'S1: 1 2:x←1, leader\nS2: 1\nS3: 1 1:x←2\n>\nS1 sends heartbeats, sent only to S2\nS1 sends heartbeats',
  ).scenes;
  expect(draftCaption({ run, ...steps[0], untold: unaskedLosses }, en)).toMatch(
    /^x←1 is now committed\. S1 overwrites x←2 on S3/,
  );
});

test('replies that a figure doesn’t draw aren’t called lost', () => {
  const [{ run, steps, unaskedLosses }] = lessonOrThrow(
    'S1: 1, leader\nS2: 1\nS3: 1\n>\nS1 sends heartbeats, replies lost',
  ).scenes;
  const dropped = run.actions.flatMap(({ action }) => (action.type === 'drop' ? action.message : []));
  expect([unaskedLosses, dropped].map((untold) => draftCaption({ run, ...steps[0], untold }, en))).toEqual([
    'S1 doesn’t hear back.',
    'S1 is the leader in term 1.',
  ]);
});

test('the scenario ends at the playhead, with its messages in flight', () => {
  const { text, captions } = convert(withMoves(LED, [200, write('1')], [400, { type: 'crash', server: 1 }]), 222 * MS);
  expect([captions.length, text.trimEnd().split('\n').at(-1)]).toEqual([2, 'write x←1 at S1, until S1 hears']);
});

test('bookmarks set the steps, and their captions and notes stay text', () => {
  const bookmarks = [
    { at: 15 * MS, name: '', caption: 'Who *asks*?\ncrash S2', notes: 'First.\n\ncrash S3' },
    { at: 100 * MS, name: 'Elected', caption: '', notes: '' },
    { at: 300 * MS, name: '', caption: '', notes: '' },
  ];
  const { scenes, captions } = convert(withBookmarks(withMoves(LED, [200, write('1')]), bookmarks), 300 * MS);
  expect(captions).toEqual(['Who *asks*? crash S2', 'Elected', expect.stringContaining('S1 appends x←1')]);
  expect([scenes.length, scenes[0].steps[0].note]).toEqual([1, 'First.\ncrash S3']);
});

test.each([en, zh])('a note stays a private note, whatever it says', (texts) => {
  const notes = ['3', '1, 2 | 3', ':', '// note 4', '# note 5', 'S1: 1 2', '> Six.'];
  const bookmarks = [{ at: 100 * MS, name: 'Elected', caption: '', notes: notes.join('\n') }];
  const { text, scenes } = convert(withBookmarks(LED, bookmarks), 100 * MS, texts);
  expect(scenes[0].steps[0].note?.replace(/[“”]/g, '').split('\n')).toEqual(notes);
  expect(withoutNoteLines(text)).not.toMatch(/note|备注/);
});

test('bookmarks that don’t fit in a scenario are refused', () => {
  const bookmarks = range(1, 41).map((i) => ({ at: i * 10 * MS, name: '', caption: '', notes: 'x'.repeat(2000) }));
  expect(scenarioOfRun(withBookmarks(LED, bookmarks), 400 * MS, en)).toMatchObject({ reason: 'longBookmarks' });
});

test.each<[string, string, number, ...[number, Action][]]>([
  ['A cluster of five servers', '五个节点的集群', 5],
  ['S1 wins term 1', 'S1 在任期 1 当选', 150],
  ['S1 wins term 1 and commits x←1', 'S1 在任期 1 当选，并提交 x←1', 400, [200, write('1')]],
  ['S1 crashes during a write', 'S1 在写入途中宕机', 226, [200, write('1')], [225, crash(1)]],
  ['S1 commits x←1 and crashes', 'S1 提交 x←1，并宕机', 401, [200, write('1')], [400, crash(1)]],
  ['S2 crashes, and S1 commits x←1', 'S2 宕机，S1 提交 x←1', 400, [200, write('1')], [225, crash(2)]],
  [
    'S1 crashes, and S2 wins term 2',
    'S1 宕机，S2 在任期 2 当选',
    300,
    [200, crash(1)],
    [220, { type: 'expireTimer', server: 2 }],
  ],
  [
    'S1 crashes but later wins term 2',
    'S1 宕机，后来在任期 2 当选',
    330,
    [200, crash(1)],
    [210, { type: 'restart', server: 1 }],
    [220, { type: 'expireTimer', server: 1 }],
  ],
])('the title is “%s”', (english, chinese, until, ...moves) => {
  const titleIn = (texts: typeof en) => lessonOrThrow(convert(withMoves(LED, ...moves), until * MS, texts).text).title;
  expect([en, zh].map(titleIn)).toEqual([english, chinese]);
});

test('a title keeps the story’s order within a bookmark’s step', () => {
  const bookmarks = [100, 500].map((ms) => ({ at: ms * MS, name: 'Look.', caption: '', notes: '' }));
  const run = withBookmarks(withMoves(LED, [200, write('1')], [400, crash(1)]), bookmarks);
  expect(lessonOrThrow(convert(run, 500 * MS).text).title).toBe('S1 commits x←1 and crashes');
});

test('automatic writes get no steps', () => {
  const config = defaultRunConfig();
  const busy = { ...LED, config: { ...config, clients: { ...config.clients, interval: 200 * MS } } };
  const { text, captions } = convert(withMoves(busy, [1500, { type: 'crash', server: 1 }]), 1501 * MS);
  expect([captions.length, text.match(/^write/gm)?.length]).toEqual([2, expect.toSatisfy((count) => count > 3)]);
});

test('a rule that’s switched in mid-run starts a scene, and says so', () => {
  const options = { ...LED.config.options, off: ['voteTwice' as const] };
  const { text, scenes } = convert(withMoves(LED, [200, { type: 'setOptions', options }], [300, write('1')]), 500 * MS);
  expect(scenes.map(({ run }) => run.config.options.off)).toEqual([[], ['voteTwice']]);
  expect(text).toContain(`// ${en.tables.rules}`);
  expect(scenes[1].run.config.initial?.[0].commands).toEqual([{ type: 'text', key: '', text: 'no-op' }]);
  expect(historyOf(scenes[1].run, 0)(0).now.servers[0].log.command).toEqual({ type: 'noop' });
});

test.each<[keyof typeof en.ends, Action]>([
  ['membership', { type: 'addServer' }],
  ['snapshot', { type: 'compact', server: 1 }],
])('the scenario stops and says why: %s', (reason, action) => {
  const { warning, text, captions } = convert(withMoves(LED, [200, action], [300, write('1')]), 500 * MS);
  expect([warning, captions.length, text.endsWith(`// ${warning}\n`)]).toEqual([en.ends[reason], 1, true]);
});

test('a long run stops at a limit', () => {
  const converted = scenarioOfRun(withMoves(LED, [200, { type: 'isolate', server: 3 }]), 3_600_000 * MS, en);
  expect(converted).toMatchObject({ ok: true, warning: en.ends.tooLong });
});

test.each([en, zh])('without fsync, a crash keeps the writes that had reached the disk', (texts) => {
  const { run, until } = actedRun('hand', 172);
  expect(run.config.options.off).toEqual(['ackBeforeFsync']);
  expect(convert(run, until, texts).scenes).toHaveLength(1);
});

test('several groups are refused', () => {
  const run = { ...LED, config: { ...LED.config, groups: 2 } };
  expect([scenarioOfRun(run, MS, en), captionAt(run, MS, en)]).toMatchObject([{ ok: false, reason: 'groups' }, null]);
});

test('the claims checker can fail', () => {
  const past = historyOf(LED, 100 * MS)(100 * MS);
  const won = { type: 'won', server: 1, term: 1, voters: [2], outdone: null } as const;
  expect([won, { ...won, server: 2 }].map((part) => falseDraftClauses(part, past, 0).length)).toEqual([0, 3]);
  expect(falseDraftClauses(won, past, 90 * MS)).toEqual(['it won in this step']);
});

describe('the story checks can fail', () => {
  const run = withMoves(
    LED,
    [200, write('1')],
    [300, crash(2)],
    [310, crash(1)],
    [320, { type: 'isolate', server: 3 }],
  );
  const past = historyOf(run, 330 * MS)(330 * MS);
  const story = toldIn(summaryOfStretch({ run, from: 150 * MS, at: 330 * MS }), past);
  const missing = (told: readonly Told[]) => unmentionedMoves(told, past, 150 * MS, 330 * MS).map(({ type }) => type);

  test('on sentences that are out of order', () => {
    expect(outOfOrder(story)).toEqual([]);
    expect(outOfOrder([story[1], story[0]])).toEqual([story[0].part]);
  });

  test('on an overwrite that’s left out', () => {
    const healed = runOf('Af3jVNHQiG7bA4IyYV_jAUTqdf_jAR5NLLy06w');
    expect(untoldOverwrites([], historyOf(healed, 1160 * MS)(1160 * MS), 0, 1160 * MS)).toEqual(['x←8']);
  });

  test('on a timeout that’s left out', () => {
    expect(unmentionedMoves([], past, 0, 100 * MS)).toEqual([{ type: 'expireTimer', server: 1 }]);
  });

  test('on a leader that’s refused only in the figure', () => {
    const [scene] = lessonOrThrow('servers 3\nelect S1\nS2 times out, sent only to S3\nS1 sends heartbeats').scenes;
    const { steps } = historyOf(scene.run, scene.end)(scene.end);
    expect([past.steps, steps].map((run) => inventedRefusals(steps, run).toSorted())).toEqual([
      ['S1 as leader of term 1 by S2', 'S1 as leader of term 1 by S3'],
      [],
    ]);
  });

  test.each([
    ['S2 times out, not sent\nS3 times out', 'S3 by S2 in term 1'],
    ['write x←1 at S2', 'x←1 at S2'],
  ])('on the refusal in “%s”', (lines, refusal) => {
    const [scene] = lessonOrThrow(`servers 3\n${lines}`).scenes;
    expect(inventedRefusals(historyOf(scene.run, scene.end)(scene.end).steps, past.steps)).toContain(refusal);
  });

  test('on a win and an append that only the figure has', () => {
    const [scene] = lessonOrThrow('servers 3\nelect S2\nwrite x←1 at S2').scenes;
    const { steps } = historyOf(scene.run, scene.end)(scene.end);
    expect(inventedDeeds(steps, past.steps)).toEqual(['S2 wins term 1', 'S2 appends x←1']);
  });

  test('on moves that are left out or swapped', () => {
    expect([story, story.slice(1), story.slice(0, -1), story.toReversed()].map(missing)).toEqual([
      [],
      ['clientRequest'],
      ['isolate'],
      ['isolate'],
    ]);
  });

  test.each([
    ['sent only to S2', 0],
    ['only to S2', 3],
    ['replies lost', 4],
  ])('on “%s”, which shows %s losses', (suffix, count) => {
    const [scene] = lessonOrThrow(`servers 5\nelect S1\nwrite x←1 at S1, ${suffix}`).scenes;
    const { steps } = historyOf(scene.run, scene.end)(scene.end);
    expect(inventedLosses(steps, scene.unaskedLosses, past.steps, [150 * MS, 290 * MS])).toHaveLength(count);
  });
});
