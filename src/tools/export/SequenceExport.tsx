import { useMemo, useState } from 'react';
import { sequenceRange } from '../../picture/sequence/build-sequence';
import { describeRow, rowTimes, timeLabel } from '../../picture/sequence/row-texts';
import type { Sequence } from '../../picture/sequence/sequence-types';
import { useAppState } from '../../store';
import { SelectField } from '../../ui';
import { SequenceFormats } from './SequenceFormats';
import { useRulesOffText } from './useRulesOffText';

/** Exports a range of the sequence diagram's rows as an image or as Mermaid text. */
export function SequenceExport({ sequence }: { readonly sequence: Sequence }) {
  const { rows } = sequence;
  const times = rowTimes(sequence);
  const texts = sequence.texts.export;
  const [[first, last], setRange] = useState([0, rows.length - 1]);
  const range = useMemo(() => sequenceRange(sequence, first, last), [sequence, first, last]);
  const trace = useAppState(({ session }) => session.trace);
  const warning = useRulesOffText()(trace, times[last]);
  const choices = rows.map((row, i) => ({
    value: i,
    label: `${timeLabel(row, times[i], sequence)} · ${describeRow(row, sequence)}`,
  }));
  return (
    <div className="share-part">
      <div className="share-range">
        <SelectField
          label={texts.from}
          value={first}
          choices={choices}
          onChange={(row) => setRange([row, Math.max(row, last)])}
        />
        <SelectField
          label={texts.to}
          value={last}
          choices={choices}
          onChange={(row) => setRange([Math.min(first, row), row])}
        />
      </div>
      <SequenceFormats sequence={range} warning={warning} />
    </div>
  );
}
