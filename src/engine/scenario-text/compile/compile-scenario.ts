/** Compiles a scenario's text into a run and a list of steps, each at a point in that run. */
import { withSitesInConfig } from '../../../upgrade/runs';
import { hasImpossibleStart } from '../../log-questions/impossible-start';
import { diskWithout, optionsWithout, stateWithout } from '../../protocols/raft/without-rule';
import type { RuleSwitch } from '../../raft';
import { RUN_LIMITS } from '../../share/run-limits';
import {
  type Action,
  type AnyRun,
  createRaftRun,
  defaultRunConfig,
  exactly,
  firstTimeToMove,
  halfOf,
  handOver,
  LOCAL_ROUND_TRIP,
  MILLISECOND,
  type Microseconds,
  type Run,
  runBefore,
  setUpToHandOver,
} from '../../sim';
import { withOlderServerLists } from '../parse/older-server-lists';
import { namesAfter, parseInstruction } from '../parse/parse-instruction';
import { hasPuzzle, linesOf, linesOfScene, linesOfSteps, readLesson } from '../parse/parse-lesson';
import { withUnreadableLines } from '../parse/unreadable-lines';
import { atLine, attempt, type ScenarioResult, withinLimit } from '../scenario-errors';
import type {
  CompiledScenario,
  Instruction,
  Lesson,
  NumberedInstruction,
  ParsedScenario,
  ParsedStep,
  ReadingNote,
} from '../scenario-types';
import { subjectOf } from '../syntax/sentences';
import { normalize } from '../syntax/typography';
import { withSites } from '../syntax/words';
import { withLeadersInSharedTerm, withOlderTerms } from '../tables/assumed-terms';
import { upgradedTextOf } from '../tables/print-table';
import { initialStatesOf } from '../tables/table';
import { InstructionRunner, startsFromSending } from './carry-out';
import { refuseMissingRoundTrips } from './carry-out-timing';
import { withCheckedAdvice } from './checked-advice';
import { DecisionNotes } from './decision-notes';
import { IdleLines } from './idle-lines';
import { judgeOption } from './judge-turn';
import { COMPILER_VERSIONS, type CompilerVersion, RunRecorder } from './run-recorder';
import { ScenarioServers } from './scenario-servers';
import { highestIndexIn, withPoints } from './step-subject';
import { isToldFailure, unsettledEnding } from './story-notes';
import { isLuckyScene } from './unsynced-disks';

/** This range makes messages that are sent together arrive one after another, but before any reply. */
const LATENCY = { min: 12 * MILLISECOND, max: 18 * MILLISECOND };

/**
 * The instructions that give a scenario exact times, because they set a specific duration or wait until a specific
 * time. A plain `wait` doesn't count.
 */
const EXACT: readonly Instruction['type'][] = [
  'delay',
  'disk',
  'electionTimeout',
  'heartbeatInterval',
  'waitUntilTime',
];

/** Compiles a lesson deterministically. Each scene's run stores the lesson's full source. Never throws. */
export function compileLesson(text: string): ScenarioResult<Lesson> {
  const compile = (source: string) => attempt(() => lessonOf(source, COMPILER_VERSIONS[0]));
  const result = withUnreadableLines(text, compile(text));
  // A published figure must keep playing, even if it relies on a write that a crash would now lose.
  let released = result;
  for (const version of /fsync/i.test(text) ? ([6, 5] as const) : [])
    if (!released.ok) released = attempt(() => lessonOf(text, version));
  if (released.ok) return released;
  if (!result.ok && result.error.type !== 'unknownLine')
    return { ...result, error: withCheckedAdvice(result.error, text, compile) };
  const { line = 0, hint = null } = result.ok || result.error.type !== 'unknownLine' ? {} : result.error;
  if (hint === null || !/^(?:(?:crash and )?restart|resume|rejoin|add|加入) |重启$|重新联网$/.test(hint)) return result;
  // The parser doesn't know what state a server is in, so try its suggestion for bringing one back.
  const tried = compile([...linesOf(text).slice(0, line - 1), hint].join('\n'));
  if (result.ok || tried.ok || tried.error.line !== line) return result;
  const { others } = result.error;
  return 'isWrongLine' in tried.error || tried.error.type === 'notIsolated'
    ? { ok: false, error: { ...tried.error, ...(others && { others }) } }
    : result;
}

/** Compiles a lesson and returns its first scene. Never throws. */
export function compileScenario(text: string): ScenarioResult<CompiledScenario> {
  const lesson = compileLesson(text);
  return lesson.ok ? { ok: true, value: lesson.value.scenes[0] } : lesson;
}

/**
 * The lesson that a run was compiled from. Null if the run has no source text, has bookmarks, or no longer matches any
 * scene, as written or as taken over at its end. The match checks the disabled rules, and each action's time, type, and
 * server.
 */
export function lessonOfRun(run: AnyRun): Lesson | null {
  const { text, bookmarks } = run;
  if (text === undefined || bookmarks !== undefined) return null;
  const courseOf = ({ actions, config }: AnyRun) =>
    [
      actions.map(({ at, action }) => [at, action.type, 'server' in action && action.server]),
      config.options.off.toSorted(),
      [config, ...actions.map(({ action }) => action)].map(
        (one) => 'options' in one && 'backgroundWrites' in one.options,
      ),
      config.timerStops?.map(({ from, to }) => [from, to]),
      (config as Run['config']).initial?.map(({ votedFor, inMemory }) => [votedFor, inMemory]),
    ].join(' ');
  const matches = (scene: CompiledScenario) =>
    [scene.run, handOver(scene.run, scene.steps.at(-1)?.at ?? scene.end).run].map(courseOf).includes(courseOf(run));
  for (const version of compilersOf(run as Run)) {
    const lesson = attempt(() => lessonOf(version < 11 ? withOlderServerLists(text) : text, version));
    if (lesson.ok && lesson.value.scenes.some(matches)) return lesson.value;
  }
  return null;
}

/**
 * The compilers that may have made a run, likeliest first. A run pins only its own scene, so the others depend on this
 * order. Older runs don't name their compiler. Compiler 7 comes last, because it was in only one release, and it
 * changed what the lessons of all earlier ones show without fsync. It's also the first that had sites.
 */
function compilersOf({ compiler, config }: Run): readonly CompilerVersion[] {
  if (compiler !== undefined) return COMPILER_VERSIONS.filter((version) => version === compiler);
  return config.sites ? [7] : [6, 5, 4, 3, 2, 1, 7];
}

/**
 * Plays a run's scene again with one more `without` line, up to the first line that then fails. Null if the run has no
 * text that compiles. The run follows its text before `typedUntil`, and the reader's own actions from then on.
 */
export function sceneWithout(rule: RuleSwitch, run: Run): { run: Run; typedUntil: Microseconds } | null {
  // Compiler 7 spent a few microseconds on laying out sites, so its runs have other times than a newer one's.
  const version = run.compiler === undefined && run.config.sites ? 7 : COMPILER_VERSIONS[0];
  const text = upgradedTextOf(run) ?? '';
  const lesson = version === 7 ? attempt(() => lessonOf(text, version)) : compileLesson(text);
  if (!lesson.ok) return null;
  const partings = lesson.value.scenes.map(({ run: { config, actions } }) => {
    if (String(config.initial?.map(({ log }) => log)) !== String(run.config.initial?.map(({ log }) => log))) return 0;
    return run.actions.find(({ at }, i) => at !== actions[i]?.at)?.at ?? Number.POSITIVE_INFINITY;
  });
  const typedUntil = Math.max(...partings);
  const parsed = readLesson(lesson.value.text).scenes[partings.indexOf(typedUntil)];
  const scene = { ...parsed, options: { ...parsed.options, off: [...parsed.options.off, rule] } };
  const recorder = new RunRecorder(runOf(scene, version), 0, version);
  const played = attempt(() => compileScene(scene, scene.steps, recorder, lesson.value.hasTricks).run);
  const partial = played.ok ? played : attempt(() => recorder.finish());
  return partial.ok ? { run: partial.value, typedUntil } : null;
}

/** Plays a lesson's scene again to find its misplaced decisions and the lines that have no effect. */
export function notesOfReplay(lesson: Lesson, at: number): readonly ReadingNote[] {
  const { table, run } = lesson.scenes[at];
  const scene = { ...readLesson(lesson.text).scenes[at], table };
  const version = versionFor(lesson, COMPILER_VERSIONS.find((one) => one === run.compiler) ?? COMPILER_VERSIONS[0]);
  const recorder = new RunRecorder(runOf(scene, version), 0, version);
  const decisions = new DecisionNotes(recorder, scene.names);
  const idle = new IdleLines(recorder, scene.names);
  const played = attempt(() =>
    compileScene(scene, scene.steps, recorder, lesson.hasTricks, (lines, i, carryOut) =>
      idle.watch(lines[i], () => decisions.watch(lines, i, carryOut)),
    ),
  );
  if (!played.ok) return [];
  return [
    ...decisions.notesAt(played.value.run, played.value.end, goesOn(scene)),
    ...idle.notesAtEnd(goesOn(scene) || lesson.hasTricks === true).filter((note) => !isToldFailure(note, scene)),
  ];
}

/** A game's link stores only its moves, so puzzles use a pinned compiler version to keep their starting state the same. */
const versionFor = (lesson: Lesson | Lesson<ParsedScenario>, requested: CompilerVersion): CompilerVersion =>
  requested >= 5 && hasPuzzle(lesson) ? 3 : requested;

/** The compiler for a game's moves, which is pinned for the same reason. */
const GAME_COMPILER = 9;

/** Whether the reader can keep playing after these steps. */
const goesOn = ({ buttons, figure, steps }: ParsedScenario): boolean =>
  buttons.length > 0 || figure.sandbox || figure.play === 'live' || steps.some(({ goal }) => goal);

function lessonOf(typed: string, requested: CompilerVersion): Lesson {
  // Links are UTF-8, which cannot encode a lone surrogate.
  const lesson = readLesson(typed.replace(/\p{Surrogate}/gu, '\ufffd'));
  const version = versionFor(lesson, requested);
  let events = 0;
  const asRead = (scene: ParsedScenario) =>
    requested >= 9 ? scene : { ...scene, table: withOlderTerms(scene.table, scene.options.off.length > 0) };
  const scenes = lesson.scenes.map(asRead).map((scene) =>
    withTurns(scene, (steps) => {
      const recorder = new RunRecorder(
        { ...runOf(scene, version), text: lesson.text, compiler: requested },
        0,
        version,
      );
      const compiled = compileScene(scene, steps, recorder, lesson.hasTricks);
      events += recorder.cluster.transitions;
      atLine(scene.line, () => withinLimit('events', events));
      if (isLuckyScene(compiled)) return { ...compiled, isLucky: true };
      return hasImpossibleStart(compiled.run, scene.table) ? { ...compiled, hasImpossibleStart: true } : compiled;
    }),
  );
  return { ...lesson, scenes, events };
}

/** Plays the scene, and then plays it again for each wrong option of a `turn` question. */
function withTurns(scene: ParsedScenario, play: (steps: readonly ParsedStep[]) => CompiledScenario): CompiledScenario {
  const whole = play(scene.steps);
  const steps = whole.steps.map((step, i) => {
    const { turn } = scene.steps[i];
    if (turn === undefined) return step;
    const judged = (played: CompiledScenario, isRight: boolean) => {
      const { line, from, at } = played.steps[i + 1];
      atLine(line, () => judgeOption({ run: played.run, from, at }, isRight, scene.names));
      return played;
    };
    judged(whole, true);
    const detours = turn.detours.map(({ option, ...outcome }) => ({
      ...judged(play([...scene.steps.slice(0, i + 1), outcome]), false),
      option,
    }));
    return { ...step, turn: { server: turn.server, detours } };
  });
  return { ...whole, steps };
}

/**
 * The instructions up to the next `turn` question. Lines look ahead only that far, so that the question is asked at the
 * same time for every option.
 */
function instructionsUpToTurn(steps: readonly ParsedStep[]): Instruction[] {
  const count = steps.findIndex(({ turn }) => turn) + 1 || steps.length;
  return linesOfSteps(steps.slice(0, count)).map(({ instruction }) => instruction);
}

const isRangeOfTimeouts = (line: Instruction) =>
  line.type === 'electionTimeout' && line.duration.min < line.duration.max;

function compileScene(
  scene: ParsedScenario,
  parsedSteps: readonly ParsedStep[],
  recorder: RunRecorder,
  hasTricks = false,
  watch?: (lines: readonly NumberedInstruction[], at: number, carryOut: () => void) => void,
): CompiledScenario {
  const { line, title, table, names, timing, setup, buttons, figure } = scene;
  refuseMissingRoundTrips(scene, linesOfScene(scene), recorder.version);
  const types = linesOfScene(scene).map(({ instruction }) => instruction.type);
  const isExact = types.some((type) => EXACT.includes(type));
  const isTimed = isExact || types.includes('waitUntil');
  const later = [...[...timing, ...setup].map(({ instruction }) => instruction), ...instructionsUpToTurn(parsedSteps)];
  const runner = new InstructionRunner(recorder, names, isExact);
  // A scene with a range of timeouts is about timing, so it keeps its settings.
  runner.hasTricks = hasTricks && !linesOfScene(scene).some(({ instruction }) => isRangeOfTimeouts(instruction));
  const notes = [...scene.notes];
  const play = (lines: readonly NumberedInstruction[]) => {
    for (const [i, { line, instruction }] of lines.entries()) {
      later.shift();
      recorder.joins = false;
      atLine(line, () => {
        const carryOut = () => runner.disks.watch(line, instruction, later, () => runner.carryOut(instruction));
        if (watch) watch(lines, i, carryOut);
        else carryOut();
        if (recorder.isLegacy || !startsFromSending(later, isExact)) runner.exchanges.goHalfWay();
      });
      notes.push(...runner.notes.splice(0).map((note) => ({ ...note, line })));
    }
    return { now: recorder.now, halfWay: runner.exchanges.halfWay };
  };
  recorder.isLayingOut = true;
  play(timing);
  recorder.isLayingOut = false;
  recorder.joins = false;
  runner.goals.nominate(table.rows.flatMap(({ candidate, down }, i) => (candidate && !down ? i + 1 : [])));
  const tableAt = recorder.now;
  const stops = [play(setup)];
  const opening = { view: runner.resolve(scene.view), sentSince: runner.exchanges.sentSince };
  const lastIndex = () => Math.max(...recorder.cluster.hosts.map(({ server }) => server.log.index));
  const idleLeaders = () =>
    recorder.cluster.hosts.flatMap(({ server }) =>
      server.role === 'leader' && server.log.term < server.currentTerm ? server : [],
    );
  const played = parsedSteps.map(({ instructions, about, turn, ...step }, i) => {
    const from = recorder.now;
    const heartbeats = instructions.some(({ instruction }) => instruction.type === 'heartbeats');
    const lastBefore = lastIndex();
    const termsBefore = idleLeaders().map(({ currentTerm }) => currentTerm);
    stops.push(play(instructions));
    if (turn) later.push(...instructionsUpToTurn(parsedSteps.slice(i + 1)));
    const highest = highestIndexIn(about);
    if (highest > Math.max(lastBefore, lastIndex())) {
      notes.push({ type: 'unknownEntry', line: step.detailLines.about ?? step.line, text: `${highest}` });
    }
    const present = names.slice(0, recorder.cluster.hosts.length);
    const named = subjectOf(step.sentence.text, present);
    const elected = named.cells ? undefined : idleLeaders().find((one) => !termsBefore.includes(one.currentTerm))?.id;
    // What the author points at takes the place of the servers and entries that the sentence names.
    const outlined = step.points?.some(({ target }) => target)
      ? { ...named, servers: undefined, cells: undefined }
      : named;
    const said = about ?? { ...outlined, ...(heartbeats && { heartbeats }), ...(elected && { elected }) };
    const subject = step.points ? withPoints(said, step.points) : said;
    const sentSince =
      recorder.now > from || (instructions.length > 0 && runner.exchanges.halfWay !== null)
        ? runner.exchanges.sentSince
        : null;
    return { ...step, subject, sentSince, view: runner.resolve(step.view) };
  });
  const { unaskedLosses, now: end } = recorder;
  const lastLine = [...setup, ...linesOfSteps(parsedSteps)].at(-1);
  if (!goesOn({ ...scene, steps: parsedSteps }))
    notes.push(...unsettledEnding(lastLine, new ScenarioServers(recorder, names)));
  recorder.joins = false;
  recorder.awaitHeartbeats();
  const run = withSitesInConfig(recorder.finish());
  notes.push(...runner.disks.notes);
  // If `until sent` took no time, the step still stops with the messages in flight, before the next line acts.
  const instants = stops.map(({ now, halfWay }) => {
    if (halfWay === null) return now;
    const next = stops.find((stop) => stop.now > now)?.now ?? end;
    const action = run.actions.find(({ at }) => at > now)?.at ?? end;
    return Math.max(now, Math.min(halfWay, next - 1, action - 1));
  });
  const steps = played.map((step, i) => ({ ...step, from: instants[i], at: instants[i + 1] }));
  const [start] = instants;
  return {
    line,
    title,
    ...(scene.isSecondCase && { isSecondCase: true }),
    table,
    notes,
    buttons,
    figure,
    run,
    isTimed,
    unaskedLosses,
    ...opening,
    tableAt,
    start,
    end,
    steps,
  };
}

export interface ContinuedRun {
  readonly run: Run;
  /** The time at which the line ends. Timers run from then on. */
  readonly end: Microseconds;
  /** Like `CompiledScenario.unaskedLosses`, but for this line alone. */
  readonly unaskedLosses: readonly number[];
}

/**
 * Runs one more instruction at `time` in a Raft run, as a move of the reader's, and discards everything after that
 * time. Never throws.
 *
 * @param joins whether the line continues the latest move
 * @param handsOver false for a move that carries on the script, as in a puzzle, whose link stores only its moves
 */
export function continueRun(
  run: Run,
  time: Microseconds,
  line: string,
  { joins = false, handsOver = true } = {},
): ScenarioResult<ContinuedRun> {
  return attempt(() => {
    withinLimit('characters', line.length);
    const begins = handsOver && !joins;
    const from = begins ? firstTimeToMove(run, Math.floor(time) + 1) : Math.floor(time) + 1;
    const recorder = new RunRecorder(runBefore(run, from), from - 1, handsOver ? COMPILER_VERSIONS[0] : GAME_COMPILER);
    recorder.by = undefined;
    recorder.joins = joins;
    // A line may let time pass before it acts. The set-up starts the move together with its timer stop, so that Undo
    // removes both.
    if (begins) for (const { action } of setUpToHandOver(run, from, true)) recorder.setUp(action as Action);
    const text = normalize(line);
    const { hosts, network } = recorder.cluster;
    const present = hosts.map(({ id }) => run.config.names?.[id - 1] ?? `S${id}`);
    const names = namesAfter(text, withSites(present, network.sites));
    const runner = new InstructionRunner(recorder, names);
    runner.carryOut(parseInstruction(text, names));
    runner.exchanges.goHalfWay();
    if (handsOver) recorder.awaitHeartbeats();
    const end = recorder.now;
    const { config, ...rest } = recorder.finish();
    return { run: { ...rest, config: { ...config, ...ownNames(names) } }, end, unaskedLosses: recorder.unaskedLosses };
  });
}

const ownNames = (names: readonly string[]) =>
  names.some((name, i) => name !== `S${i + 1}`) ? { names: [...names] } : {};

function runOf(scene: ParsedScenario, version: CompilerVersion): Run {
  const { table, names, sites, options: typed, timing } = scene;
  const options = version >= 7 ? optionsWithout(typed.off, { ...typed, off: [] }) : typed;
  const clients = linesOfScene(scene).map(({ instruction }) => ('client' in instruction && instruction.client) || 1);
  // The board sends reads from a second client.
  if (scene.steps.some(({ allows }) => allows?.includes('read'))) clients.push(2);
  const { rows, firstIndex } = table;
  // A single server gets two spare hosts, in its own site if it has one.
  const servers = rows.length === 1 ? RUN_LIMITS.serversLeast : rows.length;
  const states = initialStatesOf(options.off.length === 0 ? table : withLeadersInSharedTerm(table)).map((state, i) =>
    stateWithout(version >= 4 ? options.off : [], state, rows[i].votedFor === undefined && state.votedFor !== i + 1),
  );
  const usual = defaultRunConfig(servers);
  // A leader in the table starts its timer before any line runs, so the interval must be in the run's config.
  const [heartbeat = usual.timing.heartbeat] = timing
    .flatMap(({ instruction }) => (instruction.type === 'heartbeatInterval' ? instruction.duration : []))
    .slice(-1);
  return createRaftRun(1, {
    ...usual,
    timerStops: [{ from: 0, to: 1 }],
    voters: rows.length < servers ? rows.length : 0,
    options,
    timing: { ...usual.timing, heartbeat },
    network: { ...usual.network, latency: sites ? halfOf(exactly(LOCAL_ROUND_TRIP)) : LATENCY },
    clients: { ...usual.clients, count: Math.max(1, ...clients), ...(version >= 8 && { isTrick: true }) },
    disk: diskWithout(options, { min: 0, max: 0 }),
    initial: Array.from({ length: servers }, (_, i) => states[i] ?? { currentTerm: 0, votedFor: null, log: [] }),
    ...ownNames(names),
    ...(sites && { sites, ...(version >= 8 && { roundTrips: [] }) }),
    ...(sites && rows.length === 1 && version >= 8 && { sites: [{ ...sites[0], servers: [1, 2, 3] }] }),
    ...(firstIndex > 1 && { firstIndex }),
  });
}
