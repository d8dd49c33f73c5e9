/**
 * Steps through the consequences of an instructor's change to a slide. Everything here is derived from the run and the
 * time, so a second window or a reload shows the same thing.
 */

import {
  type Action,
  BY_HAND_ACTION_TYPES,
  type Microseconds,
  type Run,
  readersLastMove,
  withMove,
} from '../../engine/sim';
import { protocolSupportsAction } from '../../engine/trace/supported-actions';
import type { Trace } from '../../engine/trace/trace-types';
import { LECTURE_TEXTS } from '../../i18n';
import { unusedNumber, valuesWrittenIn } from '../../steps/requests-by-hand';
import type { Step } from '../../steps/step';
import { consequencesOf, type Moment } from './consequences';
import { writeOfSlide } from './slide-write';

/** Whether the run supports moves and their consequences, which need a single simulated Raft group. */
export const takesMoves = ({ kit, run, source }: Trace): boolean =>
  protocolSupportsAction(kit, 'askVote') &&
  source.origin === null &&
  (run.config.groups ?? 1) === 1 &&
  run.config.code === undefined;

const known = new WeakMap<Run, readonly Moment[]>();

/** The moments that follow the instructor's last move. A move by hand has none, because it plays to its end. */
export function momentsOf(run: Run, slide: Step, slides: readonly Step[]): readonly Moment[] {
  const cause = readersLastMove(run);
  if (cause === undefined || BY_HAND_ACTION_TYPES.includes(cause.actions[0].action.type)) return [];
  const isAboutMembers =
    slide.about?.claim?.type === 'members' ||
    [...slide.run.actions, ...run.actions].some(({ action }) => action.type === 'changeMembers');
  const moments =
    known.get(run) ??
    consequencesOf(run, cause, { time: slide.time, write: writeOfSlide(slide, slides), isAboutMembers });
  known.set(run, moments);
  return moments;
}

/** What Next plays, or null if there's nothing left to play. */
export function nextConsequence(run: Run, slide: Step, slides: readonly Step[], time: Microseconds) {
  const outcome = momentsOf(run, slide, slides).at(-1);
  if (outcome === undefined) return null;
  const actions = time < outcome.at ? [] : followUp(outcome, run, slide);
  const next = actions.length === 0 ? run : withMove(run, Math.floor(time) + 1, actions);
  const until = momentsOf(next, slide, slides).find(({ at }, i) => i > 0 && at > time)?.at;
  return until === undefined ? null : { run: next, until, isWrite: time >= outcome.at };
}

/** A leader can commit an entry from an earlier term only along with a new one, so a client sends another write. */
function followUp({ says: [outcome] }: Moment, run: Run, { voice, picture }: Step): Action[] {
  if (outcome.type !== 'inherited') return [];
  const used = [...valuesWrittenIn(run), ...Object.keys(picture?.words ?? {})];
  const words = LECTURE_TEXTS.peek(voice?.language ?? '')?.whatIf.words;
  const value = words?.find((word) => !used.includes(word)) ?? unusedNumber(used, 1);
  return [
    { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value }, to: outcome.server, once: true },
  ];
}
