/** Writes a run as a scenario whose lines say what happened, and checks that it tells the same story. */
import { clusterFactsOf } from '../../outline/cluster-facts';
import { appendsIn, type OutlineStep, outlineOfRun, type RunOutline } from '../../outline/outline-run';
import { appendsNoop, type EarlyEnd, factsBefore } from '../../outline/run-changes';
import { advanceCluster, createRaftCluster, MILLISECOND, type Microseconds, type Run } from '../../sim';
import { compileLesson } from '../compile/compile-scenario';
import type { Lesson } from '../scenario-types';
import type { Spelling } from '../syntax/line-spelling';
import { namesOf, type Wording } from './action-lines';
import { writeStep } from './find-lines';
import { type SceneSettings, type StartedScene, startScene } from './start-scene';

/** Why a scene starts from a table: a rule was switched, or no lines match the run, or only too many do. */
export type TableReason = 'rules' | 'noMatch' | 'tooManyLines';

export interface WrittenScene {
  readonly reason: TableReason | null;
  readonly header: readonly string[];
  readonly steps: readonly { readonly step: OutlineStep; readonly lines: readonly string[] }[];
}

export interface WrittenScenario {
  readonly scenes: readonly WrittenScene[];
  /** The scenes, compiled without captions. */
  readonly lesson: Lesson;
  readonly end: EarlyEnd | null;
}

type Draft = StartedScene & WrittenScene & { readonly hidesClient?: boolean };

/** With more lines than this, which takes a busy client, a table says more briefly where a step ends. */
const MOST_LINES = 24;

const wins = ({ changes }: OutlineStep) =>
  changes.filter(({ server }) => server?.after.role === 'leader' && server.before.role !== 'leader');

/** Whether every new leader appends its no-op in the step in which it wins. One that's elected by hand doesn't. */
const hasNoops = (steps: readonly OutlineStep[]) =>
  steps.some((step) => wins(step).length > 0) &&
  steps.every((step) => wins(step).length === appendsIn(step).filter(appendsNoop).length);

function siteLinesOf({ config }: Run, wording: Wording): string[] {
  const { spelling, sites = [] } = wording;
  const nameOf = (position: number) => sites.find(({ name }) => name === config.sites?.[position].name)?.name;
  return [
    ...sites.map(({ name, servers }) => spelling.site(name, namesOf(wording, servers))),
    ...(config.roundTrips ?? []).flatMap(({ one, other, time }) => {
      const [from, to] = [nameOf(one), nameOf(other)];
      return from && to
        ? spelling.roundTrip(from, to, Math.round((time.min + time.max) / 200) / (MILLISECOND / 100))
        : [];
    }),
  ];
}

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
  const written = blank && writeStep(blank.scene, blank.written, before);
  if (!blank || !written || written.lines.length > 2) return sceneAt(settings, opening, null);
  return { ...blank, header: [...blank.header, ...written.lines], written, reason: null, steps: [] };
}

/** @param tables the steps that have to end in a table, because their lines didn't match in the whole text */
function draftScenes(settings: SceneSettings, tables: ReadonlySet<OutlineStep>, isInFlight: boolean) {
  const { steps } = settings.outline;
  const first = firstScene(settings);
  if (first === null) return null;
  const drafts = [first];
  const add = (draft: Draft | null, step: OutlineStep): TableReason | null => {
    const stops = step.bookmark ? isInFlight : step.at === steps.at(-1)?.at && !step.changes.at(-1)?.isByHand;
    const hasRoom = appendsIn(step).length <= MOST_LINES;
    const written = draft && hasRoom && writeStep(draft.scene, draft.written, step, stops);
    if (!written) return hasRoom ? 'noMatch' : 'tooManyLines';
    if (draft === drafts.at(-1)) drafts.pop();
    // No client asks for a no-op, so the picture doesn't show the one that its `write` line needs.
    const hidesClient = !settings.hasNoop && appendsIn(step).some(appendsNoop);
    const view = hidesClient === Boolean(draft.hidesClient) ? [] : [settings.spelling.client(!hidesClient)];
    drafts.push({
      ...draft,
      written,
      hidesClient,
      steps: [...draft.steps, { step, lines: [...view, ...written.lines] }],
    });
    return null;
  };
  // Set while the run is in a state that no table can describe. The next table that can takes the place of those steps.
  let stoppedAt: Microseconds | null = null;
  for (const step of steps) {
    const switched = step.changes.findLast(({ origin }) => origin?.type === 'rules');
    const rest = { ...step, changes: step.changes.filter(({ at }) => at > (switched?.at ?? -1)) };
    const open = switched ? sceneAt(settings, switched.at, 'rules') : drafts[drafts.length - 1];
    const failure: TableReason | null = stoppedAt !== null || tables.has(step) ? 'noMatch' : add(open, rest);
    if (failure === null) continue;
    const table = sceneAt(settings, step.at, switched ? 'rules' : failure);
    if (table) drafts.push({ ...table, steps: [{ step, lines: [] }] });
    stoppedAt = table ? null : (stoppedAt ?? step.from);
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
  const usual = { ...wording, outline, settingLines: [...siteLinesOf(run, wording), ...diskLines], parsed: new Map() };
  const hasNoop =
    hasNoops(outline.steps) ||
    (outline.steps.every((step) => wins(step).length === 0) &&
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
    const drafts = best.drafts.filter(({ steps }, i, all) => steps.length > 0 || (i === 0 && all.length === 1));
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
