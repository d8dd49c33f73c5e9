/** A table of the events in a scenario up to the current step. */
import { useMemo } from 'react';
import { happeningsOf } from '../../engine/log-questions';
import { ANSWER_TEXTS, useTexts } from '../../i18n';
import type { TextStep } from '../../steps/scenario-steps';

/** A longer table shows only its last rows. */
const MOST_ROWS = 200;

export function Happenings({ step: { run, time } }: { readonly step: TextStep }) {
  const { happened } = useTexts(ANSWER_TEXTS);
  const all = useMemo(() => happeningsOf(run, time), [run, time]);
  if (all.length === 0) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls.
    <section className="story-editor__happened" aria-label={happened.title} tabIndex={0}>
      <table>
        <caption>{happened.title}</caption>
        <thead>
          <tr>
            {happened.columns.map((column) => (
              <th key={column}>{column}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {all.length > MOST_ROWS ? (
            <tr>
              <td>…</td>
            </tr>
          ) : null}
          {all.slice(-MOST_ROWS).map((event, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a row has no state, and no identity but its place.
            <tr key={i}>
              <td>{event.ms}</td>
              <td>{event.server}</td>
              <td>{happened.what(event)}</td>
              <td>{event.term}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
