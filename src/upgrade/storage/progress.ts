import { STEP_COUNTS } from '../../content/step-counts';
import { TOUR_OUTLINE } from '../../content/tour-outline';
import { currentStepId } from '../renamed-steps';

type Places = Readonly<Record<string, { readonly cue: string; readonly step: number }>>;

/** The former last steps of chapters that have grown since, so that they still count as read. */
const EARLIER_ENDS: Readonly<Record<string, string>> = {
  tour: 'end',
  'tour-2': 'end',
  'tour-3': 'end',
  'replicated-state': 'answer',
  majorities: 'odd',
  'log-replication': 'round',
  partition: 'end',
  reads: 'off-consul',
  snapshots: 'late',
  'lost-quorum': 'never',
  'staying-calm': 'never',
  'two-phase-commit': 'torn',
  paxos: 'slots',
  zab: 'like-raft',
  'viewstamped-replication': 'like-raft',
};

export const upgradeReadingPlaces = (places: Places): Places =>
  Object.fromEntries(
    Object.entries(places).map(([story, { cue, step }]) => [
      story,
      {
        cue: currentStepId(story, cue),
        step: cue === EARLIER_ENDS[story] ? (STEP_COUNTS[story]?.steps ?? step) : step,
      },
    ]),
  );

/**
 * Builds the contents of `raftarium.practice` from progress saved before that key existed. That progress has no dates,
 * so all of it is due.
 *
 * @param load returns the JSON that's stored under a key
 */
export function practiceFromEarlierKeys(places: Places, load: (key: string) => unknown) {
  const read = TOUR_OUTLINE.filter(({ tour, steps }) => {
    const all = TOUR_OUTLINE.flatMap((part) => (part.tour === tour ? part.steps : []));
    const { cue = '', step = 0 } = places[tour] ?? {};
    return step >= STEP_COUNTS[tour].steps || all.indexOf(cue) >= all.indexOf(steps.at(-1) ?? '');
  });
  const saved = load('raftarium.missed-turns');
  const missed = Array.isArray(saved) ? saved.filter((turn) => typeof turn === 'string') : [];
  const miss = { count: 1, at: 0, result: 'wrong', rights: 0, due: 0 };
  return {
    read: Object.fromEntries(read.map(({ key }) => [key, 0])),
    attempts: Object.fromEntries(missed.map((turn) => [`turn/${turn}`, miss])),
  };
}
