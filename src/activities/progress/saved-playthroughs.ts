/** The playthroughs of this tab. They're saved in sessionStorage, and still survive navigation if that's blocked. */
import { isRecord } from '../../engine/utils';
import { createPlaythrough, type Playthrough, type PlaythroughValues } from '../../steps/playthrough';
import { storedJson } from '../../store/browser-storage';
import { daysUntil } from './schedule';

interface PlaythroughRecord {
  readonly name: string;
  /** The history entries that have shown this playthrough. */
  readonly visits: readonly string[];
  readonly changedAt: number;
  readonly values: PlaythroughValues;
}

export interface SavedPlaythrough extends Playthrough {
  /** The history entry that's showing the playthrough. */
  readonly visit: string;
}

const MAX_PLAYTHROUGHS = 100;

const isPlaythroughRecord = (value: unknown): value is PlaythroughRecord =>
  isRecord(value) &&
  typeof value.name === 'string' &&
  Array.isArray(value.visits) &&
  typeof value.changedAt === 'number' &&
  isRecord(value.values);

const stored = storedJson('raftarium.sittings', (saved) =>
  Array.isArray(saved) ? saved.filter(isPlaythroughRecord) : [],
);

let unsaved: readonly PlaythroughRecord[] | null = null;

const all = () => unsaved ?? stored.load('sessionStorage');

function saveAll(records: readonly PlaythroughRecord[]): void {
  unsaved = stored.update(() => records, 'sessionStorage') ? null : records;
}

export const arePlaythroughsSaved = (): boolean => unsaved === null;

const isFromToday = ({ changedAt }: PlaythroughRecord) => daysUntil(changedAt, Date.now()) === 0;

/** Today's unfinished playthroughs, with the most recent last. */
export const playthroughsInProgress = () => all().filter((one) => isFromToday(one) && !one.values.isFinished);

/** After this, a link to the same page starts over. Back and a reload still show the result for the rest of the day. */
export const finishPlaythrough = (playthrough: Playthrough): void => playthrough.set('isFinished', true);

/**
 * Resumes the playthrough that this history entry showed, or else one that's in progress, or else starts a new one.
 *
 * @param isReturning whether the reader is back from a detour, in which case a finished playthrough is resumed too
 */
export function openPlaythrough(name: string, visit: string, isReturning = false): SavedPlaythrough {
  const resumable = isReturning ? all().filter(isFromToday) : playthroughsInProgress();
  const found =
    all().findLast(
      (one) => one.name === name && one.visits.includes(visit) && (isFromToday(one) || !one.values.isFinished),
    ) ?? resumable.findLast((one) => one.name === name);
  const visits = [...new Set(found?.visits).add(visit)];
  const save = (values: PlaythroughValues) => {
    const others = all().filter((one) => one.name !== name || one.visits[0] !== visits[0]);
    saveAll([...others, { name, visits, changedAt: Date.now(), values }].slice(-MAX_PLAYTHROUGHS));
  };
  if (found !== undefined) save(found.values);
  return { ...createPlaythrough(found?.values, save), visit };
}

export const forgetPlaythroughs = (prefix: string): void =>
  saveAll(all().filter(({ name }) => !name.startsWith(prefix)));
