/**
 * Converts runs from before they recorded their moves, which is the only place that guesses them. FROZEN like the link
 * formats: a run that these guesses describe exactly is still written in an older version, which is shorter.
 */
import {
  type AnyAction,
  type AnyRun,
  directedLinkIndex,
  type LinkQuality,
  linksBetween,
  pairsOf,
  type RecordedAction,
  type RoundTrip,
} from '../engine/sim';

type Recorded = RecordedAction<AnyAction>;

const isSetting = ({ action }: Recorded) => action.type.startsWith('set');

/** Older scenarios made their settings in this many microseconds. */
const OPENING = 1000;

/** The result plays the same events at the same times. */
export function upgradeRun<R extends AnyRun>(run: R): R {
  if (run.actions.some(({ by, joins }) => by || joins)) return run;
  const scriptEnd = run.config.timerStops?.at(-1)?.to ?? 0;
  const actions = run.actions.map((recorded, i, all): Recorded => {
    const [before, after] = [all[i - 1], all[i + 1]];
    const isScripted = recorded.at <= scriptEnd && scriptEnd > 0;
    const arranges = isSetting(recorded) ? isScripted || recorded.at <= OPENING : keepsOrder(recorded, before, after);
    const by = arranges ? 'setUp' : isScripted ? 'script' : undefined;
    const joins = before !== undefined && continues(before, recorded);
    return { ...recorded, ...(by && { by }), ...(joins && { joins }) };
  });
  return withSitesInConfig({ ...run, actions });
}

/** Whether a link in an older version would come back as exactly this run. */
export function isAsUpgraded(run: AnyRun): boolean {
  const marksOf = ({ actions }: AnyRun) => String(actions.map(({ by, joins }) => [by, joins]));
  const upgraded = upgradeRun({ ...run, actions: run.actions.map(({ at, action }) => ({ at, action })) });
  return run.compiler === undefined && upgraded.config === run.config && marksOf(upgraded) === marksOf(run);
}

const follows = (before: Recorded | undefined, type: string, { at }: Recorded) =>
  before?.action.type === type && before.at === at - 1;

/** Whether the sandbox added this action to a request, so that an earlier request of the same client arrived first. */
const keepsOrder = (recorded: Recorded, before?: Recorded, after?: Recorded) =>
  (after?.action.type === 'clientRequest' && follows(recorded, 'retryRequest', after)) ||
  (recorded.action.type === 'deliver' && follows(before, 'clientRequest', recorded));

/** One click recorded its actions a microsecond apart. */
const continues = (before: Recorded, recorded: Recorded) =>
  before.at === recorded.at - 1 &&
  (before.action.type === recorded.action.type ||
    (isSetting(before) && isSetting(recorded)) ||
    keepsOrder(before, undefined, recorded) ||
    keepsOrder(recorded, before));

/** Runs used to lay out their sites with an action for each link, before anything else happened. */
export function withSitesInConfig<R extends AnyRun>(run: R): R {
  const { sites, roundTrips: given } = run.config;
  if (sites === undefined || given !== undefined) return run;
  const length = run.actions.findIndex((recorded, i) => recorded.at !== i + 1 || !isSetting(recorded));
  const opening = length < 0 ? run.actions : run.actions.slice(0, length);
  const links = new Map<number, LinkQuality>();
  let general = run.config.network;
  for (const { action } of opening) {
    if (action.type === 'setLink') links.set(directedLinkIndex(action.from, action.to), action.quality);
    if (action.type === 'setNetwork') general = action.quality;
  }
  const isLikeGeneral = ({ shape, loss, duplication }: LinkQuality) =>
    shape === general.shape && loss === general.loss && duplication === general.duplication;
  // A later change to the whole network used to skip these links, so then they have to keep their own settings.
  const mayMove = run.actions
    .slice(opening.length)
    .every(({ action }) => action.type !== 'setNetwork' || isLikeGeneral(action.quality));
  const moved = new Set<number>();
  const roundTrips = pairsOf(sites).flatMap((pair): RoundTrip | [] => {
    const indexes = linksBetween(sites[pair.one], sites[pair.other]).map(({ from, to }) => directedLinkIndex(from, to));
    const { min = -1, max = -1 } = links.get(indexes[0])?.latency ?? {};
    const fits = (own?: LinkQuality) => own?.latency.min === min && own.latency.max === max && isLikeGeneral(own);
    if (!mayMove || !indexes.every((at) => fits(links.get(at)))) return [];
    for (const at of indexes) moved.add(at);
    return { ...pair, time: { min: 2 * min, max: 2 * max } };
  });
  const actions = run.actions.flatMap((recorded, i): Recorded | [] => {
    const { action } = recorded;
    if (action.type === 'spreadTimers') return { ...recorded, action: { ...action, local: true } };
    const isMoved =
      i < opening.length && action.type === 'setLink' && moved.has(directedLinkIndex(action.from, action.to));
    return isMoved ? [] : recorded;
  });
  return { ...run, config: { ...run.config, roundTrips }, actions };
}
