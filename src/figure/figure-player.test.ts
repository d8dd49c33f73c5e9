import { sum } from 'd3';
import { expect, onTestFinished, test } from 'vitest';
import { compileLesson } from '../engine/scenario-text';
import { type Action, movesOf, SIMULATOR_BUDGET } from '../engine/sim';
import { frameAt } from '../engine/trace/frame-at';
import { minorityPartition } from '../engine/trace/minority-partition';
import { figureTextsIn } from '../i18n/figure-texts';
import { stagePicture } from '../picture/stage/stage-picture';
import { stepsOfFigure } from './figure-content';
import { FigurePlayer } from './figure-player';
import { figureMovesAt, LIVE_CLUSTER, siteCrashesAt, threeSites } from './live-cluster';
import { narrate } from './live-narration';

const STEPS = 'servers 5\n>\nS1 times out\n>\nwrite x←1\n>\nS1 sends heartbeats';

/** A visible figure whose animation frames the test runs by hand. */
function figureOf(text: string, isMotionReduced = false, firstStep = 0) {
  const compiled = compileLesson(text);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  let now = 0;
  let pending: ((now: number) => void) | null = null;
  const player = new FigurePlayer(stepsOfFigure(compiled.value).slice(firstStep), {
    now: () => now,
    requestFrame: (callback) => {
      pending = callback;
      return 1;
    },
    cancelFrame: () => {
      pending = null;
    },
    prefersReducedMotion: () => isMotionReduced,
  });
  player.setSeen(true);
  /** Plays the figure, and returns the ids of the steps that it showed. */
  const run = (seconds = 30) => {
    const told = [player.state().step.id];
    for (const end = now + seconds * 1000; now < end && pending !== null;) {
      const frame = pending;
      pending = null;
      now += 50;
      frame(now);
      if (told.at(-1) !== player.state().step.id) told.push(player.state().step.id);
    }
    return told;
  };
  const leaders = () => {
    const { trace, time } = player.picture();
    return frameAt(trace, time).servers.flatMap(({ id, role, status }) =>
      role === 'leader' && status === 'up' ? id : [],
    );
  };
  return { player, run, leaders, isIdle: () => pending === null };
}

test('a step plays, and then the figure is idle', () => {
  const { player, run, leaders, isIdle } = figureOf(STEPS);
  expect(isIdle()).toBe(true);
  player.next();
  run(1);
  expect([player.picture().animation === null, leaders()]).toEqual([false, []]);
  run();
  expect([player.picture().animation, leaders(), isIdle()]).toEqual([null, [1], true]);
});

test('with reduced motion a step fades in', () => {
  const { player, leaders } = figureOf(STEPS, true);
  player.next();
  expect([leaders(), player.picture().reducedMotion]).toEqual([[1], true]);
});

test('out of sight, prose puts a figure at its step without a move', () => {
  const { player, leaders } = figureOf(STEPS);
  player.setSeen(false);
  player.playStep(1);
  expect([leaders(), player.picture().animation]).toEqual([[1], null]);
});

test('a loop begins again, and does nothing while it is paused or out of sight', () => {
  const { player, run, isIdle } = figureOf(STEPS);
  player.setLooping(true);
  expect(run(40).slice(0, 6)).toEqual(['0', '1', '2', '3', '0', '1']);
  player.setSeen(false);
  expect(isIdle()).toBe(true);
  player.setSeen(true);
  expect(isIdle()).toBe(false);
  player.setLooping(false);
  expect(isIdle()).toBe(true);
  player.setLooping(true);
  expect(run(20).length).toBeGreaterThan(2);
});

test('prose reaches any step from any other, also in the middle of a move', () => {
  const { player, run } = figureOf(STEPS);
  for (const from of player.steps.keys()) {
    for (const to of player.steps.keys()) {
      for (const seconds of [0.7, 30]) {
        player.playStep(from);
        run(seconds);
        player.playStep(to);
        run();
        expect([player.state().index, player.picture().time]).toEqual([to, player.steps[to].time]);
      }
    }
  }
});

test("the reader's action plays on until the cluster rests, and can be undone", () => {
  const { player, run, leaders } = figureOf(`figure still\n${STEPS}`);
  const counts = [1, 2, 3].map(() => {
    player.act('crash leader');
    run();
    return leaders().length;
  });
  expect(counts).toEqual([1, 1, 0]);
  player.act('crash leader');
  expect(player.state().refusal?.type).toBe('noLeader');
  player.reset();
  expect([leaders(), player.state().refusal, player.state().step.id]).toEqual([[1], null, '3']);
});

test("a button's unsent messages aren't drawn", () => {
  const { player, run } = figureOf('servers 3\nelect S1');
  player.act('write x=1, not sent');
  run();
  expect(player.state().step.about?.untold).toHaveLength(2);
});

test('"speed 2" plays a step in half the time', () => {
  const framesOf = (options: string) => {
    const { player, run, isIdle } = figureOf(`${options}\n${STEPS}`);
    player.next();
    let frames = 0;
    for (; !isIdle(); frames++) run(0.05);
    return frames;
  };
  expect(framesOf('figure speed 2') / framesOf('')).toBeCloseTo(0.5, 1);
});

test('a step plays again from its beginning', () => {
  const { player, run, leaders } = figureOf(STEPS);
  player.next();
  run();
  player.again();
  expect(leaders()).toEqual([]);
  expect([run(), leaders()]).toEqual([['1'], [1]]);
});

test('a turn plays the harm of a wrong option, takes it back, and then plays the right one', () => {
  const { player, run, leaders } = figureOf(`S1: 1
S2: 1 | 2
S3: 1 2 |, down
S1 times out, until sent
> You are S2.
turn S2: Do you vote for S1?
- [ ] Yes
- [x] No
if Yes: S1 wins.
S2 grants the vote
go on
> You refuse.
go on`);
  const seenAfter = (act: () => void) => {
    act();
    run();
    return [player.state().step.sentence.text, leaders()];
  };
  player.choose(0);
  // The caption for a wrong answer only appears once its outcome has been shown.
  expect([player.state().step.sentence.text, player.state().tried]).toEqual(['You are S2.', [0]]);
  expect(seenAfter(() => {})).toEqual(['S1 wins.', [1]]);
  expect(seenAfter(() => player.next())).toEqual(['You are S2.', []]);
  expect(player.state().tried).toEqual([0]);
  expect(seenAfter(() => player.choose(1))).toEqual(['You refuse.', []]);
});

test('a player takes any range of steps', () => {
  const { player, run } = figureOf(STEPS, false, 2);
  player.setLooping(true);
  expect(run().slice(0, 3)).toEqual(['2', '3', '2']);
});

const LIVE = 'servers 5\nfigure live';
const texts = figureTextsIn('en');

const WORDS = ['tea', 'milk', ...[...'abcdefghijklmnopqrstuvwxyzABCD'].map((letter) => `pi${letter}`)];
const writesOf = (player: FigurePlayer) =>
  figureMovesAt(player.picture().trace, player.frame(), WORDS, true).filter(({ name }) => name === 'write');
const targetsOf = (player: FigurePlayer) => writesOf(player).map(({ target }) => target as number | null);

function liveFigureOf(text = LIVE, isMotionReduced = false) {
  const figure = figureOf(text, isMotionReduced);
  const { player } = figure;
  player.autoplay();
  const write = (target: number | null) =>
    player.perform(...writesOf(player).find((one) => one.target === target)!.actions);
  return { ...figure, write, says: () => narrate(player.picture(), player.frame(), texts).says };
}

test.each([3, 4, 5, 7, 9])('in a live cluster of %i, only the majority side of a partition commits', (servers) => {
  const { player, run, leaders, write, says } = liveFigureOf(`servers ${servers}\nfigure live`);
  run();
  const [old] = leaders();
  player.perform(minorityPartition(player.frame()));
  run(60);
  const [leader, writeTargets] = [leaders().find((id) => id !== old), targetsOf(player)];
  expect(writeTargets).toEqual([old, leader]);
  for (const target of writeTargets) write(target);
  const afterCommit = new Set<string>();
  for (let i = 0; i < 150; i++) {
    run(0.2);
    if (player.frame().servers.some(({ values }) => values.get('x') === 'milk')) afterCommit.add(says());
  }
  expect([...afterCommit]).toEqual([texts.bothSides(`S${leader}`, '“milk”', `S${old}`, '“tea”')]);
  player.perform({ type: 'heal' });
  run();
  expect(leaders()).toEqual([leader]);
  expect(player.frame().servers.map(({ values }) => values.get('x'))).toEqual(Array(servers).fill('milk'));
});

test('the suggested cluster starts with a leader, and a partition gets a second one in a single election', () => {
  for (let seconds = 0; seconds < 12; seconds += 0.7) {
    const { player, run, leaders } = liveFigureOf(LIVE_CLUSTER);
    run(seconds);
    expect([leaders(), targetsOf(player)]).toEqual([[1], [null]]);
    player.perform(minorityPartition(player.frame()));
    run(12);
    expect(player.frame().servers.map(({ term }) => term)).toEqual([1, 1, 2, 2, 2]);
    expect([leaders(), targetsOf(player)]).toEqual([
      [1, 4],
      [1, 4],
    ]);
  }
});

const IN_WORDS = `${LIVE}\nhide keys\nhide indexes\nelect S1\nwrite x←tea\nS1 sends heartbeats`;

function marksOf(player: FigurePlayer, width: number) {
  const { animation, ...moment } = player.picture();
  return stagePicture(moment, animation, { size: { width, height: 330 }, texts: texts.stage }).marks;
}

test('a new leader of a live cluster counts the reader’s write, and no entry that was committed before', () => {
  const counted = new Set<string>();
  for (const delay of [0, 2, 8]) {
    for (const fault of [(): Action => ({ type: 'crash', server: 1 }), minorityPartition]) {
      const { player, run, write } = liveFigureOf(IN_WORDS);
      player.perform(fault(player.frame()));
      run(delay);
      write(targetsOf(player).at(-1) ?? null);
      for (let i = 0; i < 120; i++) {
        run(0.1);
        if (i === 80) player.perform(fault === minorityPartition ? { type: 'heal' } : { type: 'restart', server: 1 });
        for (const mark of marksOf(player, 700))
          if (mark.type === 'text' && mark.key.startsWith('tally')) counted.add(/tea|milk/.exec(mark.text)?.[0] ?? '');
      }
    }
  }
  expect([...counted].sort()).toEqual(['', 'milk']);
});

test.each([358, 700])('at %i px, a live cluster shows each write as a word or in a count', (width) => {
  const { player, run, write } = liveFigureOf(IN_WORDS);
  for (let writes = 2; writes <= 30; writes++) {
    write(null);
    run(4);
    const cells = marksOf(player, width).flatMap((mark) =>
      mark.type === 'entry' && mark.cell?.[0] === '1' ? mark : [],
    );
    const shown = cells.map(({ label }) => Number(/\d+/.exec(label) ?? label !== ''));
    expect(sum(shown)).toBe(writes);
  }
});

test('a live cluster stops while hidden or paused, continues from there, and resets', () => {
  const { player, run, isIdle } = liveFigureOf();
  run();
  const { time } = player.picture();
  player.setSeen(false);
  expect(isIdle()).toBe(true);
  player.setSeen(true);
  player.setLooping(false);
  expect(isIdle()).toBe(true);
  player.setLooping(true);
  run(1);
  expect(player.picture().time).toBeGreaterThan(time);
  player.perform({ type: 'crash', server: 1 });
  player.reset();
  expect(player.frame().servers[0]).toMatchObject({ status: 'up', term: 0 });
});

test('under reduced motion, a live cluster stays paused and shows the outcome of each action', () => {
  const { player, leaders, isIdle } = liveFigureOf(LIVE, true);
  const [first] = leaders();
  player.perform({ type: 'crash', server: first });
  expect(leaders()).toHaveLength(1);
  expect(leaders()).not.toContain(first);
  expect(isIdle()).toBe(true);
});

test('a live cluster starts where its scenario ends, and keeps its names and its own buttons', () => {
  const { player, run, leaders, says } = liveFigureOf('Ann: 1\nBob: 1\nCy: 1\nfigure live\nelect Bob');
  expect(leaders()).toEqual([2]);
  expect(says()).toContain('Bob');
  player.act('crash leader');
  run(60);
  expect(leaders()).toHaveLength(1);
  expect(leaders()).not.toContain(2);
});

test('an action in a live cluster reuses the past instead of simulating it again', () => {
  const { player, run, write } = liveFigureOf();
  run();
  const [start] = player.picture().trace.keyframes;
  write(null);
  expect(player.picture().trace.keyframes[0]).toBe(start);
});

test('crashing a site is one move, even with reduced motion', () => {
  const { player } = liveFigureOf(`${threeSites(['Virginia', 'Ohio', 'Oregon'])}\nelect S1\nfigure live`, true);
  player.perform(...siteCrashesAt(player.picture().trace, player.frame())[0].actions);
  const moves = movesOf(player.state().step.run).filter(({ isReaders }) => isReaders);
  expect(moves.map(({ actions, at, to }) => [actions.length, to - at])).toEqual([[2, 1]]);
});

test('a live cluster stops at the simulator’s budget, until the reader starts over', () => {
  const { events } = SIMULATOR_BUDGET;
  onTestFinished(() => void Object.assign(SIMULATOR_BUDGET, { events }));
  const { player, run } = liveFigureOf();
  Object.assign(SIMULATOR_BUDGET, { events: 100 });
  run(120);
  expect([player.isOverBudget(), player.state().isLooping, player.frame().transitions]).toEqual([true, false, 100]);
  player.reset();
  expect([player.isOverBudget(), player.state().isLooping]).toEqual([false, true]);
});

test('a figure opens on its poster, and then plays from the start', () => {
  const text = STEPS.replace('write x←1', 'write x←1\nposter');
  const { player, run } = figureOf(text);
  expect(player.state()).toMatchObject({ index: 2, isOnPoster: true });
  player.next();
  expect(run()).toEqual(['1']);
  expect(player.state().isOnPoster).toBe(false);

  const onSlide = figureOf(text).player;
  onSlide.leavePoster();
  expect(onSlide.state().index).toBe(0);
});
