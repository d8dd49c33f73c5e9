/** The sittings of this tab. They're saved in sessionStorage, and still survive navigation if that's blocked. */
import { isRecord } from '../../engine/utils';
import { createSitting, type Sitting, type SittingValues } from '../../steps/sitting';
import { storedJson } from '../../store/browser-storage';
import { daysUntil } from './schedule';

interface SittingRecord {
  readonly name: string;
  /** The history entries that have shown this sitting. */
  readonly visits: readonly string[];
  readonly changedAt: number;
  readonly values: SittingValues;
}

export interface SavedSitting extends Sitting {
  /** The history entry that's showing the sitting. */
  readonly visit: string;
}

const MAX_SITTINGS = 100;

const isSittingRecord = (value: unknown): value is SittingRecord =>
  isRecord(value) &&
  typeof value.name === 'string' &&
  Array.isArray(value.visits) &&
  typeof value.changedAt === 'number' &&
  isRecord(value.values);

const stored = storedJson('raftarium.sittings', (saved) => (Array.isArray(saved) ? saved.filter(isSittingRecord) : []));

let unsaved: readonly SittingRecord[] | null = null;

const all = () => unsaved ?? stored.load('sessionStorage');

function saveAll(records: readonly SittingRecord[]): void {
  unsaved = stored.update(() => records, 'sessionStorage') ? null : records;
}

export const areSittingsSaved = (): boolean => unsaved === null;

const isFromToday = ({ changedAt }: SittingRecord) => daysUntil(changedAt, Date.now()) === 0;

/** Today's unfinished sittings, with the most recent last. */
export const sittingsInProgress = () => all().filter((one) => isFromToday(one) && !one.values.isFinished);

/** After this, a link to the same page starts over. Back and a reload still show the result for the rest of the day. */
export const finishSitting = (sitting: Sitting): void => sitting.set('isFinished', true);

/**
 * Resumes the sitting that this history entry showed, or else one that's in progress, or else starts a new one.
 *
 * @param isReturning whether the reader is back from a detour, in which case a finished sitting is resumed too
 */
export function openSitting(name: string, visit: string, isReturning = false): SavedSitting {
  const resumable = isReturning ? all().filter(isFromToday) : sittingsInProgress();
  const found =
    all().findLast(
      (one) => one.name === name && one.visits.includes(visit) && (isFromToday(one) || !one.values.isFinished),
    ) ?? resumable.findLast((one) => one.name === name);
  const visits = [...new Set(found?.visits).add(visit)];
  const save = (values: SittingValues) => {
    const others = all().filter((one) => one.name !== name || one.visits[0] !== visits[0]);
    saveAll([...others, { name, visits, changedAt: Date.now(), values }].slice(-MAX_SITTINGS));
  };
  if (found !== undefined) save(found.values);
  return { ...createSitting(found?.values, save), visit };
}

export const forgetSittings = (prefix: string): void => saveAll(all().filter(({ name }) => !name.startsWith(prefix)));
