import type { ReactNode } from 'react';
import {
  isInFigure2,
  type KnownLine,
  SUMMARY_PARTS,
  SUMMARY_SECTIONS,
  type SummaryPartId,
} from '../../content/summary/summary-lines';
import { SUMMARY_TEXTS, useTexts } from '../../i18n';

interface SummaryLinesProps {
  readonly lit: KnownLine | undefined;
  readonly onChoose: (line: KnownLine) => void;
  /** Shown below the selected line. */
  readonly children?: ReactNode;
}

/** The summary's lists of Raft's state, messages, rules, and properties. */
export function SummaryLines({ lit, onChoose, children }: SummaryLinesProps) {
  const words = useTexts(SUMMARY_TEXTS);
  return (Object.keys(SUMMARY_PARTS) as SummaryPartId[]).map((part) => (
    <section key={part} className="summary-part">
      <h2>
        {words.parts[part]}{' '}
        <small>
          {isInFigure2(part) ? words.inFigure2 : words.notInFigure2} · {SUMMARY_SECTIONS[part]}
        </small>
      </h2>
      <ul>
        {SUMMARY_PARTS[part].map((line) => (
          <li key={line.id} id={`line-${line.id}`} aria-current={line === lit || undefined}>
            <button type="button" className="summary-line" aria-pressed={line === lit} onClick={() => onChoose(line)}>
              <LineText {...words.lines[line.id]} />
            </button>
            {line === lit ? children : null}
          </li>
        ))}
      </ul>
    </section>
  ));
}

function LineText({ name, says }: { readonly name: string; readonly says: string }) {
  return (
    <>
      <strong>{name}</strong>{' '}
      {says.split('`').map((part, i) =>
        i % 2 === 0 ? (
          part
        ) : (
          <code translate="no" key={part + String(i)}>
            {part}
          </code>
        ),
      )}
    </>
  );
}
