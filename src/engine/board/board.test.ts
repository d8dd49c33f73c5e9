import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { PUZZLES } from '../../content/puzzles';
import { moveTexts as english } from '../../i18n/en/board/moves';
import { puzzleTexts as en } from '../../i18n/en/board/puzzles';
import { moveTexts as chinese } from '../../i18n/zh/board/moves';
import { puzzleTexts as zh } from '../../i18n/zh/board/puzzles';
import { movesIn, play, puzzleIn } from '../../testing/board-games';
import { expectGolden } from '../../testing/golden';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { runsOf, TEST_SEED } from '../../testing/seeded-sample';
import { entriesBetween } from '../cluster-model';
import { findViolations } from '../invariants';
import { compileLesson } from '../scenario-text';
import type { ServerHost } from '../sim';
import {
  byRaftsRules,
  formatMoves,
  type Game,
  gameAfter,
  MAX_MOVES,
  type PlayedMove,
  type Position,
  type Puzzle,
  positionAt,
  positionOf,
  replay,
  showHarm,
  textOfGame,
  winOf,
} from '.';
import { wordOf } from './move-outcome';

const endOf = (puzzle: Puzzle, game: Game) => {
  const win = winOf(puzzle, game);
  return win && showHarm(win, positionOf(puzzle, game.slice(0, -1)), positionOf(puzzle, game), puzzle.spelling);
};
const told = (game: Game) => game.map(({ outcome }) => english.outcome(outcome));
const wordsOf = ({ server: { log } }: ServerHost, upTo = log.index) => entriesBetween(log, 1, upTo).map(wordOf);
const stateOf = ({ hosts }: Position) =>
  hosts.map((host) => [
    host.server.role,
    host.server.currentTerm,
    host.server.votedFor,
    host.server.commitIndex,
    wordsOf(host),
  ]);

test('each known solution ends in its harm, and Raft stops it at the first move that goes differently', () => {
  const endings = PUZZLES.filter(({ id }) => id !== 'raft').map(({ id }) => {
    const puzzle = puzzleIn(en[id]);
    const game = replay(puzzle, puzzle.solution ?? []);
    const [end, again] = [endOf(puzzle, game) ?? expect.fail(`${id} isn't won`), byRaftsRules(puzzle, game)];
    return `${id}: ${english.harm(end.harm)}${again ? `\n  move ${again.first}: ${told(again.game).at(-1)}` : ''}`;
  });
  expectGolden('puzzle-endings', endings.join('\n'));
});

describe.each(PUZZLES.filter(({ id }) => id !== 'raft'))('the puzzle $id', ({ id }) => {
  const puzzle = puzzleIn(en[id]);

  test.each([
    ['en', en],
    ['zh-CN', zh],
  ])(
    'in %s has the same solution, with which a game is a text, and only a lost disk breaks Raft',
    (language, texts) => {
      const own = puzzleIn(texts[id], language);
      expect([own.solution, own.goal, own.task.allows, own.task.hints?.length]).toEqual([
        puzzle.solution,
        puzzle.goal,
        puzzle.task.allows,
        2,
      ]);
      const played = replay(own, own.solution ?? []);
      expect(texts[id]).toContain(played.flatMap(({ lines }) => lines).join('\n'));
      expect(puzzleIn(textOfGame(own, played), language).solution).toEqual(own.solution);
      const raft = puzzleIn(
        texts[id].replace(/^(?:without|关闭) .*\n/m, '').split(/\n> [^\n]*\n(?!goal|目标)/)[0],
        language,
      );
      const { run, time } = positionOf(raft, replay(raft, own.solution ?? []));
      expect(findViolations(run, time).length).toBe(Number(id === 'wiped-disk'));
    },
  );
});

test('Figure 8 is told in words that one could hand in', () => {
  const puzzle = puzzleIn(en['figure-8']);
  expect(told(replay(puzzle, puzzle.solution ?? []))).toMatchInlineSnapshot(`
    [
      "S1 appends “tea”.",
      "S3 wins term 2 with S2’s vote.",
      "S3 appends “jam”.",
      "S2 rejects the request from S1 and reports term 2, so S1 steps down.",
      "S1 wins term 3 with S2’s vote, replicates “tea” to S2, and commits it.",
      "S2 rejects the request from S3 and reports term 3, so S3 steps down.",
      "S3 wins term 4 with S2’s vote, replicates “jam” to S2 in place of “tea”, and commits it.",
    ]
  `);
});

test('another solution counts, and the rule stops it for its own reason', () => {
  const puzzle = puzzleIn(en['stale-read']);
  const game = play(puzzle, 'w1-12-23-r2');
  expect(winOf(puzzle, game)?.property).toBe('linearizability');
  expect(told(byRaftsRules(puzzle, game)?.game ?? []).at(-1)).toMatchInlineSnapshot(
    `"S2 can’t answer reads until it commits an entry from its own term."`,
  );
});

test('a win names the entry that the player saw deleted, and any entry appended to show the loss', () => {
  const puzzle = puzzleIn(en['old-leader']);
  const [seen, unseen] = ['32-w3-32-w1-12', 'w1-23-13'].map((moves) => endOf(puzzle, play(puzzle, moves)));
  expect(seen).toEqual({ harm: { type: 'deleted', word: 'tea', server: 2 } });
  expect(unseen).toMatchObject({ harm: { type: 'lost', word: 'tea' }, playedOn: { leader: 2, words: ['jam'] } });
});

test('a leader that waits says why, and never of a word that is committed', () => {
  const [raft, five] = [puzzleIn(en.raft), puzzleIn(en['figure-8-five'])];
  expect(told(play(raft, '12-w1-12-23')).at(-1)).toMatchInlineSnapshot(
    `"S2 wins term 2 with S3’s vote and replicates “tea” to S3. S2 doesn’t know yet that “tea” is committed."`,
  );
  expect(play(puzzleIn(en.longest), 'w1-21-23-w2-23-12').at(-1)?.outcome).not.toMatchObject({
    waits: { type: 'unaware' },
  });
  expect(told(play(five, 'w1-12-54-53-w5-13-12-13-12')).at(-1)).toMatchInlineSnapshot(
    `"S1 learns that S2 has “tea” and commits it."`,
  );
});

test('a game stops at a win, at a move that cannot be made, and at the limit', () => {
  const [votes, disk] = [puzzleIn(en['two-votes']), puzzleIn(en['wiped-disk'])];
  expect(
    ['12-32-13', '12-w2-13', '12-14', '12-11', '12-c2', '12-x', '12--32'].map((moves) => play(votes, moves).length),
  ).toEqual([2, 1, 1, 1, 1, 1, 1]);
  expect(play(disk, 'd2-d3').length).toBe(1);
  expect(
    play(
      disk,
      Array(MAX_MOVES + 1)
        .fill('12')
        .join('-'),
    ).length,
  ).toBe(MAX_MOVES);
});

test('only a candidate can ask for a vote', () => {
  expect(compileLesson('servers 3\nS1 asks S2 for its vote')).toMatchObject({
    error: { type: 'notStanding', line: 2 },
  });
});

/** Finds the entries that any server has committed since `before`, and adds their indexes and values to `committed`. */
function noteCommits(before: Position | null, { hosts }: Position, committed: Set<string>): void {
  for (const { id, server } of hosts) {
    const known = before?.hosts[id - 1].server.commitIndex ?? 0;
    for (const entry of entriesBetween(server.log, known + 1, server.commitIndex))
      committed.add(`${entry.index} ${wordOf(entry)}`);
  }
}

/** Checks a move's reported outcome against the cluster's state before and after the move. */
function expectTrue({ outcome, hosts }: PlayedMove, before: Position, committed: ReadonlySet<string>): void {
  if (!('from' in outcome)) {
    const host = hosts[outcome.server - 1];
    if (outcome.type === 'write') expect(wordsOf(host)).toEqual([...wordsOf(before.hosts[host.id - 1]), outcome.word]);
    if (outcome.type === 'answered') expect(host.store.values.get('x') ?? null).toBe(outcome.value);
    if (outcome.type === 'wipe') expect([host.server.currentTerm, wordsOf(host)]).toEqual([0, []]);
    if (outcome.type === 'restart')
      expect([host.server.role, host.server.currentTerm]).toEqual(['follower', outcome.term]);
    return;
  }
  const [from, to] = [hosts[outcome.from - 1], hosts[outcome.to - 1]];
  const bystanders = (position: Pick<Position, 'hosts'>) =>
    stateOf({ ...before, ...position }).filter((_, i) => i + 1 !== from.id && i + 1 !== to.id);
  expect(bystanders({ hosts })).toEqual(bystanders(before));
  const earlier = wordsOf(before.hosts[to.id - 1]);
  if ('refusal' in outcome) {
    const { refusal } = outcome;
    expect(wordsOf(to)).toEqual(earlier);
    expect(['silent', 'other']).not.toContain(outcome.type === 'noVote' && refusal.type);
    if (refusal.type === 'laterTerm')
      expect([from.server.role, from.server.currentTerm]).toEqual(['follower', refusal.term]);
    if (refusal.type === 'voted')
      expect([to.server.currentTerm, to.server.votedFor]).toEqual([outcome.term, refusal.candidate]);
    if (refusal.type === 'lastTerm') expect(to.server.log.term).toBeGreaterThan(from.server.log.term);
    if (refusal.type === 'length') expect(to.server.log.index).toBeGreaterThan(from.server.log.index);
    return;
  }
  expect([from.server.role, from.server.currentTerm]).toEqual([
    outcome.type === 'vote' ? 'candidate' : 'leader',
    outcome.term,
  ]);
  if (outcome.type !== 'taken') expect(from.server.votesGranted).toContain(to.id);
  if ('votes' in outcome) return;
  expect(wordsOf(to)).toEqual(expect.arrayContaining([...outcome.copied]));
  expect(wordsOf(to).length).toBe(earlier.length + outcome.copied.length - outcome.deleted.length);
  expect(wordsOf(from, from.server.commitIndex)).toEqual(expect.arrayContaining([...outcome.committed]));
  expect(wordsOf(to, to.server.commitIndex)).toEqual(expect.arrayContaining([...outcome.learned]));
  if (!outcome.isMisled) expect(wordsOf(to)).toEqual(expect.arrayContaining([...outcome.confirmed]));
  if (outcome.waits === null) return;
  expect(from.server.commitIndex).toBeLessThan(from.server.matchIndex[to.id]);
  const awaited = wordsOf(from, from.server.matchIndex[to.id]).at(-1) ?? null;
  expect(outcome.waits.type === 'unaware').toBe(committed.has(`${from.server.matchIndex[to.id]} ${awaited}`));
}

type Banner = (played: PlayedMove) => boolean;

const refuses = ({ outcome }: PlayedMove, ...reasons: string[]) =>
  'refusal' in outcome && reasons.includes(outcome.refusal.type);
const waits = ({ outcome }: PlayedMove) => ('waits' in outcome ? outcome.waits?.type : undefined);
const commitsWhatIsConfirmed: Banner = (played) => waits(played) !== 'oldTerm';

/** The claims in the puzzles' banners, each as a condition that every move must satisfy. */
const BANNERS: Readonly<Record<string, Banner>> = {
  'two-votes': (played) => !refuses(played, 'voted'),
  'anybody-leads': (played) => !refuses(played, 'lastTerm', 'length'),
  half: (played) => played.outcome.type !== 'vote' && waits(played) !== 'copies',
  'forgotten-vote': ({ outcome }) => outcome.type !== 'restart' || outcome.votedFor === null,
  'old-leader': ({ outcome }) =>
    outcome.type !== 'notTaken' || outcome.refusal.type !== 'laterTerm' || outcome.refusal.mismatch,
  'last-term-only': (played) => !refuses(played, 'length'),
  'stale-read': ({ outcome }) => outcome.type !== 'unanswered',
  // The starting state already has term 1 on disk.
  'forgotten-term': ({ outcome }) => outcome.type !== 'restart' || outcome.term <= 1,
  'just-append': (played) => played.outcome.type !== 'notTaken' || refuses(played, 'laterTerm', 'silent'),
  longest: (played) => !refuses(played, 'lastTerm'),
  'figure-8': commitsWhatIsConfirmed,
  'figure-8-five': commitsWhatIsConfirmed,
};

test('a restart has the same effect on the board and in the game’s text', () => {
  const puzzle = puzzleIn(en['forgotten-term']);
  const game = play(puzzle, 'c2');
  const [{ run, end }] = lessonOrThrow(textOfGame(puzzle, game)).scenes;
  const terms = [positionOf(puzzle, game), positionAt(run, end)].map(({ hosts }) => hosts[1].server.currentTerm);
  expect(terms).toEqual([1, 1]);
});

test('random moves can be made, are told truly, can be undone, and never break Raft itself', async () => {
  const puzzles = [...PUZZLES.map(({ id }) => en[id]), en.raft, en.raft.replace('servers 3', 'servers 5')].map((text) =>
    puzzleIn(text),
  );
  await fc.assert(
    fc.property(fc.constantFrom(...puzzles), fc.array(fc.nat(), { minLength: 10, maxLength: 30 }), (puzzle, picks) => {
      let game: Game = [];
      const committed = new Set<string>();
      noteCommits(null, puzzle.start, committed);
      for (const pick of picks) {
        const before = positionOf(puzzle, game);
        const state = stateOf(before);
        const moves = movesIn(puzzle, game);
        const longer = gameAfter(puzzle, game, moves[pick % moves.length]) ?? [];
        const played = longer[game.length];
        noteCommits(before, played, committed);
        expectTrue(played, before, committed);
        expect(BANNERS[PUZZLES[puzzles.indexOf(puzzle)]?.id]?.(played) ?? true, played.lines.join()).toBe(true);
        for (const texts of [english, chinese]) expect(texts.outcome(played.outcome)).not.toMatch(/undefined|null|NaN/);
        expect([stateOf(before), stateOf(positionAt(played.run, before.time))]).toEqual([state, state]);
        game = longer;
        const win = winOf(puzzle, game);
        if (win === null) continue;
        expect(puzzle.goal).not.toBe('anything');
        expect(showHarm(win, before, played, puzzle.spelling).harm.type).not.toBe('other');
        expect(byRaftsRules(puzzle, game) === null).toBe(puzzle.start.run.config.options.off.length === 0);
        break;
      }
      const end = stateOf(positionOf(puzzle, game));
      expect(stateOf(positionOf(puzzle, play(puzzle, formatMoves(game.map(({ move }) => move)))))).toEqual(end);
      const written = compileLesson(textOfGame(puzzle, game));
      expect(written.ok && stateOf(positionAt(written.value.scenes[0].run, written.value.scenes[0].end))).toEqual(end);
    }),
    { seed: TEST_SEED, numRuns: runsOf(120) },
  );
});
