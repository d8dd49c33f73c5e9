import { memo, useEffect, useState } from 'react';
import { useLatest } from '../../ui/useLatest';
import { describeMarks } from './describe-marks';
import type { StageOptions } from './scene/stage-instant';
import type { StageMoment } from './stage-view';

interface Described extends StageMoment, Pick<StageOptions, 'texts' | 'broken'> {}

export interface StageDescriptionProps extends Described {
  readonly isPlaying?: boolean;
  readonly heading: string;
  /** A figure is a small part of someone else's page, so it gets no landmark. */
  readonly isInFigure?: boolean;
}

/** How often the description changes during playback, in real milliseconds. */
const READING_PACE_MS = 1000;
/** Describing the picture means computing it again, so wait until the result of the reader's action is painted. */
const AFTER_PAINT_MS = 50;

/** Describes a stage for screen readers. Put it right after the picture. */
export function StageDescription({ isPlaying = false, heading, isInFigure, ...moment }: StageDescriptionProps) {
  const { trace, time, view, texts, broken } = moment;
  // A stage builds a new view for each frame, so compare views by their JSON.
  const place = isPlaying ? '' : `${time} ${JSON.stringify(view)}`;
  const latest = useLatest(moment);
  const [shown, setShown] = useState<{ readonly moment: Described; readonly place: string } | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the timers read the rest of the moment from `latest`.
  useEffect(() => {
    const show = () => setShown({ moment: latest.current, place });
    // Playback stops and starts many times in a step, so starting it doesn't count as a change. Lifting a veil
    // does, or the answer would still say that the reader sees only what one server knows.
    const first =
      !isPlaying || shown === null || shown.moment.view.isVeiled !== view.isVeiled
        ? setTimeout(show, AFTER_PAINT_MS)
        : undefined;
    return () => clearTimeout(first);
  }, [place, isPlaying || trace, texts, isPlaying || broken, view.isVeiled]);
  // Time stands still in a hidden tab, even during playback, so no timer runs there.
  const isBehind = isPlaying && shown?.moment.time !== time;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each description starts the wait for the next.
  useEffect(() => {
    if (!isBehind) return;
    const next = setTimeout(() => setShown({ moment: latest.current, place: '' }), READING_PACE_MS);
    return () => clearTimeout(next);
  }, [isBehind, shown]);
  const isStale = shown === null || (!isPlaying && (shown.place !== place || shown.moment.trace !== trace));
  return (
    <section className="unseen" aria-label={isInFigure ? undefined : heading} data-stale={isStale}>
      <h2>{heading}</h2>
      {shown && <DescribedMoment moment={shown.moment} />}
    </section>
  );
}

const Sentences = ({ sentences }: { readonly sentences: readonly string[] }) =>
  // biome-ignore lint/suspicious/noArrayIndexKey: sentences have no other identity.
  sentences.map((sentence, i) => <p key={i}>{sentence}</p>);

const DescribedMoment = memo(({ moment: { texts, broken, ...moment } }: { readonly moment: Described }) => {
  const { situation, subject, servers, logs, indexes, isAbridged, rest } = describeMarks(moment, { texts, broken });
  const { verdicts } = texts;
  const words = verdicts.spoken.logs;
  return (
    <>
      <Sentences sentences={[...situation, ...subject]} />
      {/* A separate list, so that a new sentence above doesn't rewrite every server's and flood a screen reader. */}
      <Sentences sentences={[...servers, ...(isAbridged ? [words.abridged] : [])]} />
      {logs.length > 0 && (
        <table aria-label={words.name}>
          {!moment.view.without?.includes('indexes') && (
            <thead>
              <tr>
                <td />
                {indexes.map((index) => (
                  <th key={index} scope="col">
                    {verdicts.entries(index, index)}
                  </th>
                ))}
              </tr>
            </thead>
          )}
          <tbody>
            {logs.map(({ name, cells }) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                {cells.map((cell, i) => (
                  <td key={indexes[i]}>
                    {cell && words.cell([cell.label, cell.head, cell.state ? words.states[cell.state] : ''])}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <Sentences sentences={rest} />
    </>
  );
});
