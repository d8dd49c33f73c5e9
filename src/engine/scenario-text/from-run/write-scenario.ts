/** Writes a run as a scenario whose lines say what happened, and checks that it tells the same story. */
import { clusterFactsOf } from '../../outline/cluster-facts';
import { appendsIn, type OutlineStep, outlineOfRun, type RunOutline } from '../../outline/outline-run';
import { appendsNoop, type EarlyEnd, factsBefore, wins } from '../../outline/run-changes';
import { advanceCluster, createRaftCluster, type Microseconds, type Run } from '../../sim';
import { compileLesson } from '../compile/compile-scenario';
import type { Lesson } from '../scenario-types';
import type { Spelling } from '../syntax/line-spelling';
import { operationOf } from './compare-facts';
import { endsInFlight, joinedStep, lossesIn, writeSteps } from './find-lines';
import { siteLinesOf } from './print-scene';
import { type SceneSettings, type StartedScene, startScene } from './start-scene';
import { withLines } from './step-search';

/** Why a scene starts from a table: a rule was switched, or no lines match the run, or only too many do. */
export type TableReason = 'rules' | 'noMatch' | 'tooManyLines';

export interface WrittenScene {
  readonly reason: TableReason | null;
  readonly header: readonly string[];
  /** One step can stand for several of the outline's. The step that a table stands for has no lines. */
  readonly steps: readonly { readonly step: OutlineStep; readonly lines: readonly string[] }[];
}

export interface WrittenScenario {
  readonly scenes: readonly WrittenScene[];
  /** The scenes, compiled without captions. */
  readonly lesson: Lesson;
  readonly end: EarlyEnd | null;
}

type Draft = StartedScene &
  WrittenScene & {
    readonly hidesClient?: boolean;
    /** The lines that follow the header, before the first step. */
    readonly prelude?: readonly string[];
  };

/** With more lines than this, which takes a busy client, a table says more briefly where a step ends. */
const MOST_LINES = 24;

/** How many steps before and after a step can be joined with it, if messages are in flight between them. */
const MOST_JOINED = 3;

/** Whether every new leader appends its no-op in the step in which it wins. One that's elected by hand doesn't. */
const hasNoops = (steps: readonly OutlineStep[]) =>
  steps.some(({ changes }) => changes.some(wins)) &&
  steps.every((step) => step.changes.filter(wins).length === appendsIn(step).filter(appendsNoop).length);

/** A scene that starts where the run is after this time. */
function sceneAt(settings: SceneSettings, time: Microseconds, reason: TableReason | null): Draft | null {
  const started = startScene(settings, factsBefore(settings.outline, time + 1));
  return started && { ...started, reason, steps: [] };
}

/** The first scene. If one election leads up to the first move, its lines are shorter than a table. */
function firstScene(settings: SceneSettings): Draft | null {
  const { start, opening, changes } = settings.outline;
  const before = {
    from: start.at,
    at: opening,
    changes: changes.filter(({ at, isMinor }) => at <= opening && !isMinor),
  };
  const blank = start.at === 0 && settings.hasNoop ? startScene(settings, start.facts) : null;
  const written = blank && writeSteps(blank.scene, blank.written, [before]);
  if (!blank || !written || written.lines.length > 2) return sceneAt(settings, opening, null);
  return { ...blank, header: [...blank.header, ...written.lines], written, reason: null, steps: [] };
}

/** Whether a step leads up to a commit, and not to a fault, a repair, or the answer to a read. */
function endsWithCommit(step: OutlineStep): boolean {
  const { changes, localReads = [] } = step;
  const hasRead =
    localReads.length > 0 ||
    changes.some(({ origin }) => origin?.type === 'read') ||
    appendsIn(step).some(({ entry }) => operationOf(entry)?.type === 'get');
  const commits = changes.some(({ server }) => server && server.after.commit > server.before.commit);
  return commits && !hasRead && changes.at(-1)?.origin?.type !== 'action';
}

/**
 * Takes the heartbeats that come before a step's move out of that step, whose caption isn't about them. They go at the
 * end of the step whose commit they spread, or else in a step of their own.
 */
function withHeartbeatsApart(draft: Draft, step: OutlineStep, lines: readonly string[]) {
  const { scene, steps } = draft;
  const [first] = step.changes;
  const startsAt = Math.min(first?.began ?? Infinity, step.localReads?.at(0)?.at ?? Infinity);
  const isMove = first ? first.origin !== undefined && !appendsNoop(first.origin) : startsAt < Infinity;
  const isHeartbeat = (line: string) => scene.parsed.get(line)?.type === 'heartbeats';
  const count = [...lines, ''].findIndex((line) => !isHeartbeat(line));
  if (!isMove || step.bookmark || count === 0 || (first && count === lines.length)) return null;
  const heartbeats = lines.slice(0, count);
  const fits = (target: OutlineStep) => {
    const written = withLines({ ...draft.written, losses: lossesIn(scene.outline, target) }, heartbeats, scene);
    const isSame =
      written && scene.comparer.distance(written.facts, factsBefore(scene.outline, target.at + 1)).shown === 0;
    return isSame ? written : null;
  };
  const rest = { step, lines: lines.slice(count) };
  const last = steps.at(-1);
  if (!last && fits({ from: step.from, at: step.from, changes: [] })) return { prelude: heartbeats, steps, rest };
  if (last && last.lines.length > 0 && endsWithCommit(last.step) && fits(last.step))
    return { steps: steps.with(-1, { ...last, lines: [...last.lines, ...heartbeats] }), rest };
  const own = { from: step.from, at: Math.max(step.from, startsAt - 1), changes: [] };
  const spreads = fits(own)?.facts.servers.some(({ commit }, i) => commit > draft.written.facts.servers[i].commit);
  if (!spreads) return null;
  return { steps: [...steps, { step: own, lines: heartbeats }], rest: { ...rest, step: { ...step, from: own.at } } };
}

/** The scene with one more step, which stands for these steps of the run. */
function withStep(draft: Draft, parts: readonly OutlineStep[], isInFlight: boolean): Draft | null {
  const { hasNoop, spelling } = draft.scene;
  const step = joinedStep(parts);
  const written = writeSteps(draft.scene, draft.written, parts, isInFlight);
  if (written === null) return null;
  // No client asks for a no-op, so the picture doesn't show the one that its `write` line needs.
  const hasOwnNoop = !hasNoop && appendsIn(step).some(appendsNoop);
  // If only the caption tells of a request, the client would still show the one before it.
  const hasRequest =
    (step.localReads ?? []).length > 0 || step.changes.some(({ origin }) => origin?.type === 'request');
  const isUnshown = hasRequest && written.lines.every((line) => draft.scene.parsed.get(line)?.type !== 'request');
  const hidesClient = hasOwnNoop || isUnshown;
  const view = hidesClient === Boolean(draft.hidesClient) ? [] : [spelling.client(!hidesClient)];
  const { steps, rest, ...start } = withHeartbeatsApart(draft, step, written.lines) ?? {
    steps: draft.steps,
    rest: { step, lines: written.lines },
  };
  return { ...draft, ...start, written, hidesClient, steps: [...steps, { ...rest, lines: [...view, ...rest.lines] }] };
}

/** @param tables the steps that have to end in a table, because their lines didn't match in the whole text */
function draftScenes(settings: SceneSettings, tables: ReadonlySet<OutlineStep>, isInFlight: boolean) {
  const { outline } = settings;
  const { steps } = outline;
  const first = firstScene(settings);
  if (first === null) return null;
  const drafts = [first];
  const switchIn = ({ changes }: OutlineStep) => changes.findLast(({ origin }) => origin?.type === 'rules');
  const joinsNext = (i: number) =>
    i + 1 < steps.length && !steps[i].bookmark && !switchIn(steps[i + 1]) && endsInFlight(outline, steps[i]);
  /** The current scene as it was before each of its steps, by that step's position in the run. */
  const scenesBefore = new Map<number, Draft>();
  const tried = (from: number, to: number) => {
    const parts = steps.slice(from, to + 1).map((step) => {
      const at = switchIn(step)?.at ?? -1;
      return { ...step, changes: step.changes.filter((one) => one.at > at) };
    });
    const stops = steps[to].bookmark ? isInFlight : to === steps.length - 1 && !steps[to].changes.at(-1)?.isByHand;
    const scene = scenesBefore.get(from);
    return scene && !tables.has(steps[to]) ? withStep(scene, parts, stops) : null;
  };
  // Set while the run is in a state that no table can describe. The next table that can takes the place of those steps.
  let stoppedAt: Microseconds | null = null;
  for (let i = 0; i < steps.length; i++) {
    const switched = switchIn(steps[i]);
    const open = switched ? sceneAt(settings, switched.at, 'rules') : drafts[drafts.length - 1];
    if (switched) scenesBefore.clear();
    if (open) scenesBefore.set(i, open);
    let [least, most] = [i, i];
    while (least > 0 && least > i - MOST_JOINED && joinsNext(least - 1)) least--;
    while (most < i + MOST_JOINED && joinsNext(most)) most++;
    const hasRoom = appendsIn(steps[i]).length <= MOST_LINES;
    let longer: Draft | null = null;
    // Lines can't always stop where the run did, in the middle of an exchange, but they may match the whole exchange.
    for (let to = i; to <= most && hasRoom && stoppedAt === null && !longer; to++) {
      for (let from = i; from >= least && !longer; from--) {
        longer = tried(from, to);
        if (!longer) continue;
        if (drafts[drafts.length - 1].header === longer.header) drafts.pop();
        drafts.push(longer);
        for (let joined = from + 1; joined <= to; joined++) scenesBefore.delete(joined);
        i = to;
      }
    }
    if (longer) continue;
    // A table has no messages in flight, so it goes where the exchange is over.
    const step: OutlineStep = { ...joinedStep(steps.slice(i, most + 1)), from: stoppedAt ?? steps[i].from };
    const table = sceneAt(settings, step.at, switched ? 'rules' : hasRoom ? 'noMatch' : 'tooManyLines');
    if (table) drafts.push({ ...table, steps: [{ step, lines: [] }] });
    stoppedAt = table ? null : step.from;
    scenesBefore.clear();
    i = most;
  }
  return { drafts, stoppedAt };
}

/** The first step whose picture isn't the run's. */
function firstMismatch(drafts: readonly Draft[], lesson: Lesson, outline: RunOutline): OutlineStep | undefined {
  for (const [i, { steps, scene }] of drafts.entries()) {
    const { run, steps: compiled } = lesson.scenes[i];
    const cluster = createRaftCluster(run);
    for (const [k, { step }] of steps.entries()) {
      advanceCluster(cluster, run, compiled[k].at);
      if (scene.comparer.distance(clusterFactsOf(cluster), factsBefore(outline, step.at + 1)).shown > 0) return step;
    }
  }
  return undefined;
}

/** Null if the cluster's state at the first move can't be written as a table. */
export function writeScenario(run: Run, until: Microseconds, spelling: Spelling): WrittenScenario | null {
  const outline = outlineOfRun(run, until);
  const written = writeOutline(run, outline, spelling, []);
  const hasMismatch = written?.scenes.some(({ reason }) => reason === 'noMatch');
  if (!written || !hasMismatch || !run.config.options.off.includes('ackBeforeFsync')) return written;
  // Without fsync, a scenario's crash loses the latest writes, which the run's disks may have had the time to finish.
  const saved = writeOutline(run, outline, spelling, [spelling.instantDisks]);
  return saved && saved.scenes.length < written.scenes.length ? saved : written;
}

function writeOutline(
  run: Run,
  outline: RunOutline,
  spelling: Spelling,
  diskLines: readonly string[],
): WrittenScenario | null {
  const { config } = run;
  const names = Array.from({ length: config.voters || config.servers }, (_, i) => config.names?.[i] ?? `S${i + 1}`);
  const sites = config.sites
    ?.map((site) => ({ ...site, servers: site.servers.filter((id) => id <= names.length) }))
    .filter(({ servers }) => servers.length > 0);
  const wording = { spelling, names, sites };
  const usual = {
    ...wording,
    outline,
    settingLines: [...siteLinesOf(config, wording), ...diskLines],
    parsed: new Map(),
  };
  const hasNoop =
    hasNoops(outline.steps) ||
    (outline.steps.every(({ changes }) => !changes.some(wins)) &&
      config.options.noop &&
      !outline.changes.some((one) => one.isByHand));
  const tables = new Set<OutlineStep>();
  let most = outline.steps.length;
  for (;;) {
    const shortened = { ...outline, steps: outline.steps.slice(0, most) };
    let best: ReturnType<typeof draftScenes> = null;
    // Options such as CheckQuorum depend on the clock, and messages left in flight all arrive with the next line.
    for (const [hasOptions, isInFlight] of [
      [true, true],
      [true, false],
      [false, false],
    ]) {
      const drafted = draftScenes({ ...usual, outline: shortened, hasNoop, hasOptions }, tables, isInFlight);
      if (drafted && (best === null || drafted.drafts.length < best.drafts.length)) best = drafted;
      if (best?.drafts.every(({ reason }) => reason !== 'noMatch')) break;
    }
    if (best === null) return null;
    const drafts = best.drafts
      .filter(({ steps }, i, all) => steps.length > 0 || (i === 0 && all.length === 1))
      .map((draft) => ({ ...draft, header: [...draft.header, ...(draft.prelude ?? [])] }));
    const text = drafts.map(({ header, steps }) =>
      [...header, ...steps.flatMap(({ lines }) => ['>', ...lines])].join('\n'),
    );
    const compiled = compileLesson(text.join(`\n${spelling.scene}\n`));
    const wrong = compiled.ok ? firstMismatch(drafts, compiled.value, outline) : undefined;
    if (compiled.ok && wrong === undefined) {
      const at = best.stoppedAt ?? (most < outline.steps.length ? outline.steps[most].from : null);
      return {
        scenes: drafts,
        lesson: compiled.value,
        end: at === null ? outline.end : { reason: best.stoppedAt === null ? 'tooLong' : 'noTable', at },
      };
    }
    const whole = outline.steps.find(({ at }) => at === wrong?.at);
    if (whole && !tables.has(whole)) tables.add(whole);
    else if (most === 0) return null;
    else most >>= 1;
  }
}
