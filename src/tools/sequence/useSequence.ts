import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import type { AnyRun, Microseconds } from '../../engine/sim';
import { SEQUENCE_TEXTS, useTexts } from '../../i18n';
import { LOOKAHEAD, planSequence, sequenceAt, UNANSWERED } from '../../picture/sequence/build-sequence';
import { rowTimes } from '../../picture/sequence/row-texts';
import { SequenceReader } from '../../picture/sequence/sequence-reader';
import type { Sequence, SequenceRow, SequenceStory } from '../../picture/sequence/sequence-types';
import { raftGroupLetter } from '../../picture/stage/group-columns';
import { violationsOf } from '../../steps/safety-status';
import { useAppState, useAppStore } from '../../store';
import { readingClock } from './reading-clock';
import { HISTORY, type SequenceChoices, useSequenceChoices } from './sequence-choices';

/** The times at which the diagram changes, in order. */
function momentsOf({ rows }: Sequence): Float64Array {
  const moments: Microseconds[] = [];
  for (const { from, to, events, fold } of rows) {
    moments.push(from, to);
    for (const event of fold?.events ?? events) {
      if (fold === undefined || event.type === 'note' || event.arrow.call) moments.push(event.at);
      if (event.type === 'send' && event.arrow.loss && event.arrow.ended) moments.push(event.arrow.ended.at);
    }
  }
  return Float64Array.from(moments).sort();
}

/** The captions of a run that was written as a scenario. Only such a run needs the scenario compiler. */
function useStory(run: AnyRun): SequenceStory | undefined {
  const [storyOf, setStoryOf] = useState<(run: AnyRun) => SequenceStory | undefined>();
  const isWritten = run.text !== undefined;
  useEffect(() => {
    if (!isWritten) return;
    import('../../figure/lesson-sequence').then(
      ({ storyOfRun }) => setStoryOf(() => storyOfRun),
      () => undefined,
    );
  }, [isWritten]);
  return useMemo(() => storyOf?.(run), [storyOf, run]);
}

export type LiveSequence = ReturnType<typeof useSequence>;

/** The sequence diagram of the page's run, which follows playback. */
export function useSequence() {
  const store = useAppStore();
  const texts = useTexts(SEQUENCE_TEXTS);
  const trace = useAppState(({ session }) => session.trace);
  const group = useAppState(({ session }) =>
    (session.run.config.groups ?? 1) > 1 ? raftGroupLetter(session.group) : undefined,
  );
  const [choices, save] = useSequenceChoices(trace);
  const { opened, history, picked } = choices;
  const { now, subscribe } = useMemo(() => readingClock(store), [store]);

  // Selecting a row goes back in time, but the rows below it stay.
  const seen = () => (now() >= choices.since ? Math.max(now(), choices.seen) : now());
  const keyframe = useSyncExternalStore(subscribe, () => {
    const { keyframes } = trace;
    const time = seen();
    const count = keyframes.findLast((one) => one.time <= time)?.transitions ?? 0;
    return keyframes.findLast(({ transitions }) => transitions <= count - history) ?? keyframes[0];
  });
  // Fast playback plans farther ahead, so that it doesn't have to plan more often.
  const stride = useAppState(
    ({ playback: { auto, rate } }) => LOOKAHEAD * (auto ? 1 : Math.ceil(4 * Math.min(rate, 2))),
  );
  const until = useSyncExternalStore(subscribe, () =>
    Math.min(trace.source.known, Math.ceil(seen() / stride) * stride),
  );
  const story = useStory(trace.run);
  const reader = useMemo(() => new SequenceReader(trace, texts, keyframe, story), [trace, texts, keyframe, story]);
  const violationCount = useSyncExternalStore(subscribe, () => violationsOf(trace).length);
  const planned = useMemo(() => {
    const violations = violationsOf(reader.trace).slice(0, violationCount);
    return { ...planSequence(reader, until, (key) => opened.includes(key), violations), group };
  }, [reader, until, opened, violationCount, group]);
  const moments = useMemo(() => momentsOf(planned), [planned]);
  const shownUntil = useSyncExternalStore(subscribe, () => {
    const time = seen();
    return moments.findLast((at) => at <= time) ?? planned.since;
  });
  const sequence = useMemo(() => sequenceAt(planned, shownUntil), [planned, shownUntil]);
  const times = useMemo(() => rowTimes(sequence), [sequence]);
  const current = useSyncExternalStore(subscribe, () => {
    const time = now();
    const isCurrent = ({ key, from }: SequenceRow) =>
      picked?.to === time ? key === picked.key : from <= time && key !== UNANSWERED;
    return Math.max(0, sequence.rows.findLastIndex(isCurrent));
  });

  const readEarlier = () =>
    save({ ...choices, picked: null, seen: seen(), since: sequence.since, history: history + 4 * HISTORY });
  const goTo = (row: SequenceRow, changes?: Partial<SequenceChoices>) => {
    save({ ...choices, picked: row, seen: seen(), since: sequence.since, ...changes });
    store.pauseAt(row.to);
  };
  const select = (row: SequenceRow) => goTo({ ...row, to: times[sequence.rows.indexOf(row)] });
  return {
    sequence,
    times,
    current,
    select,
    /** Goes to a row, and expands or collapses it if it's a fold. */
    activate: (row: SequenceRow) => {
      if (row.fold === undefined) select(row);
      else
        goTo(
          { ...row, to: row.from },
          { opened: row.isOpen ? opened.filter((key) => key !== row.key) : [...opened, row.key] },
        );
    },
    readEarlier,
    showEarlier: () => {
      readEarlier();
      store.pauseAt(sequence.since);
    },
  };
}
