/** What a challenge adds to the stage: notes next to the servers, the user's choice, and choosing by click. */
import { useMemo } from 'react';
import type { ChallengeInstance, ChallengeQuestionPart, ChallengeServerAnnotation } from '../../content/challenges';
import { MILLISECOND } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { CHALLENGE_LIST_TEXTS, type ChallengeListTexts, formatInstant, useTexts } from '../../i18n';
import { estimateTextWidth } from '../../picture/primitives/geometry';
import type { StageLayout } from '../../picture/stage/layout/stage-layout';
import type { StageSelectionTarget } from '../../picture/stage/stage-types';
import type { StageView } from '../../picture/stage/stage-view';
import { longestLogUntil, pictureOfRun } from '../../steps/step-stage';
import { useFrameSelector } from '../../store';
import type { ChallengePhase } from './challenge-player';
import { type ChallengePrediction, choicesMarkedYes } from './prediction';

export interface ChallengeStageProps {
  readonly situation: ChallengeInstance;
  readonly hasLogs: boolean;
  readonly phase: ChallengePhase;
  readonly prediction: ChallengePrediction;
  /** The label of the correct server after the reveal, such as "First candidate". */
  readonly truth?: string | null;
  /** Called when a server on the stage is chosen. */
  readonly onPick: (part: ChallengeQuestionPart, place: number) => void;
}

/**
 * The props of the stage in a challenge.
 *
 * @param select handles clicks that are not choices
 */
export function useChallengeStageProps(
  { situation, hasLogs, phase, prediction, truth = null, onPick }: ChallengeStageProps,
  select: (target: StageSelectionTarget | null) => void,
) {
  const notes = useNotesOf(situation.notes);
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const part = situation.parts.find(({ choices, form }) => form === 'one' && choices[0].type === 'server');
  const choice = part?.choices[choicesMarkedYes(prediction, part)[0]];
  const picked = choice?.type === 'server' ? choice.id : null;
  const answer = truth === null || part === undefined ? undefined : part.choices[part.answer[0]];
  const right = answer?.type === 'server' ? answer.id : null;
  const onSelect = (target: StageSelectionTarget | null) => {
    if (phase !== 'predict' || target?.type !== 'server' || part === undefined) {
      select(target);
      return;
    }
    const place = part.choices.findIndex((choice) => choice.type === 'server' && choice.id === target.id);
    if (place >= 0) onPick(part, place);
  };
  const overlay = (layout: StageLayout) => (
    <>
      {picked === null || picked === right ? null : (
        <ChosenServer layout={layout} id={picked} label={contents.yourPick} />
      )}
      {right === null ? null : <ChosenServer layout={layout} id={right} label={truth ?? ''} isTrue />}
    </>
  );
  const { run, instant, play } = situation;
  const entries = useMemo(
    () => Math.max(longestLogUntil(run, instant), longestLogUntil(play.run, play.until)),
    [run, instant, play],
  );
  const isQuestion = phase !== 'running' && phase !== 'revealed';
  const picture = pictureOfRun(run, hasLogs);
  // The reader needs the notes to answer, so they are shown in place of the servers' stored values.
  const without = notes === undefined ? picture.without : [...(picture.without ?? []), 'values' as const];
  const view: StageView = { ...picture, without, entries, notes, isQuestion };
  return { onSelect, view, overlay };
}

interface ChosenServerProps {
  readonly layout: StageLayout;
  readonly id: number;
  readonly label: string;
  readonly isTrue?: boolean;
}

/** The radius of a choice ring, in server radii. */
const CHOICE_RING_RATIO = 1.2;

/** A ring around a server with what it means: dashed for the user's choice, solid for the correct answer. */
function ChosenServer({ layout, id, label, isTrue = false }: ChosenServerProps) {
  const place = layout.seats[id - 1];
  if (place === undefined) return null;
  const r = layout.r * CHOICE_RING_RATIO;
  const width = estimateTextWidth(label, 12) + 14;
  // On the side of the disc that its caption leaves free.
  const { label: caption } = place;
  const isBelow = caption === null || caption.grows !== 'down' || caption.x !== place.x;
  const x = Math.max(2, isBelow ? place.x - width / 2 : place.x - r - width + 4);
  const y = Math.min(layout.size.height - 20, isBelow ? place.y + r - 4 : place.y - 9);
  return (
    <g className={isTrue ? 'pick is-true' : 'pick'}>
      <circle className="pick-ring" cx={place.x} cy={place.y} r={r} strokeDasharray={isTrue ? undefined : '7 5'} />
      <rect x={x} y={y} width={width} height={18} rx={9} />
      <text x={x + width / 2} y={y + 13} textAnchor="middle" fontSize={12}>
        {label}
      </text>
    </g>
  );
}

// Notes next to the servers

/** A text for each server, or null; undefined: the usual votes and commit indexes. */
function useNotesOf(notes: ChallengeServerAnnotation | undefined): readonly (string | null)[] | undefined {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const select = useMemo(() => {
    let last: { readonly key: string; readonly texts: readonly (string | null)[] } | null = null;
    return (frame: Frame) => {
      const texts = serverNotesAt(notes, frame, contents) ?? [];
      const key = texts.join();
      if (last === null || last.key !== key) last = { key, texts };
      return last.texts;
    };
  }, [notes, contents]);
  const shown = useFrameSelector(select);
  return notes === undefined ? undefined : shown;
}

/** The notes of the servers in one frame. */
export function serverNotesAt(
  notes: ChallengeServerAnnotation | undefined,
  frame: Frame,
  contents: ChallengeListTexts,
): readonly (string | null)[] | undefined {
  if (notes === undefined) return undefined;
  const word = notes.type === 'timers' ? contents.timeLeft : contents.roundTrip;
  return serverNoteValues(notes, frame).map((value) => (value === null ? null : word(value)));
}

/** Notes without their unit: a small picture has no room for it, and the question names it. */
export function shortServerNotes({ notes }: Pick<ChallengeInstance, 'notes'>): readonly (string | null)[] | null {
  if (notes?.type !== 'roundTrips') return null;
  return notes.values.map((value) => (value === null ? null : formatInstant(value * MILLISECOND)));
}

/** The number beside each server, or null. */
export function serverNoteValues(
  notes: ChallengeServerAnnotation | undefined,
  { servers }: Frame,
): readonly (number | null)[] {
  if (notes === undefined) return [];
  if (notes.type === 'roundTrips') return notes.values;
  return servers.map(({ timer, role }) =>
    timer?.kind === 'election' && role === 'follower' ? Math.round(timer.remaining / 1000) : null,
  );
}

/** The notes of the servers as a list, if the stage is too small for them. */
export function ServerNoteList({ notes }: { readonly notes: readonly (string | null)[] }) {
  const { server } = useTexts().common;
  return (
    <ul className="challenge__notes">
      {notes.map((note, i) =>
        note === null ? null : (
          // biome-ignore lint/suspicious/noArrayIndexKey: the index is the server.
          <li key={i}>
            <strong>{server(i + 1)}</strong> {note}
          </li>
        ),
      )}
    </ul>
  );
}
