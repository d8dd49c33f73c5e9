import { useCallback, useMemo, useState } from 'react';
import { drawSequence } from '../../figure/draw-sequence';
import { sequenceRange } from '../../picture/sequence/build-sequence';
import { MAX_MERMAID_LENGTH, mermaidText } from '../../picture/sequence/mermaid-text';
import { describeRow, rowTimes, timeLabel } from '../../picture/sequence/row-texts';
import type { Sequence } from '../../picture/sequence/sequence-types';
import { useAppState } from '../../store';
import { SegmentedControl, SelectField } from '../../ui';
import { CopyableText } from './CopyableText';
import { ImageExport, type PageLook } from './ImageExport';
import { useRulesOffText } from './useRulesOffText';

/** Exports a range of the sequence diagram's rows as an image or as Mermaid text. */
export function SequenceExport({ sequence }: { readonly sequence: Sequence }) {
  const { rows } = sequence;
  const times = rowTimes(sequence);
  const texts = sequence.texts.export;
  const [format, setFormat] = useState('image');
  const [[first, last], setRange] = useState([0, rows.length - 1]);
  const range = useMemo(() => sequenceRange(sequence, first, last), [sequence, first, last]);
  const trace = useAppState(({ session }) => session.trace);
  const warning = useRulesOffText()(trace, times[last]);
  const draw = useCallback((look: PageLook) => drawSequence(range, look, warning), [range, warning]);
  const choices = rows.map((row, i) => ({
    value: `${i}`,
    label: `${timeLabel(row, times[i], sequence)} · ${describeRow(row, sequence)}`,
  }));
  const formats = [
    { value: 'image', label: texts.image },
    { value: 'mermaid', label: 'Mermaid' },
  ];
  const mermaid = format === 'mermaid' ? mermaidText(range, warning) : null;
  return (
    <div className="share-part">
      <div className="share-range">
        <SelectField
          label={texts.from}
          value={`${first}`}
          choices={choices}
          onChange={(row) => setRange([Number(row), Math.max(Number(row), last)])}
        />
        <SelectField
          label={texts.to}
          value={`${last}`}
          choices={choices}
          onChange={(row) => setRange([Math.min(first, Number(row)), Number(row)])}
        />
      </div>
      <SegmentedControl label={texts.format} value={format} choices={formats} onChange={setFormat} />
      {mermaid === null ? (
        <ImageExport draw={draw} name="sequence" />
      ) : (
        <>
          <p>{mermaid.length > MAX_MERMAID_LENGTH ? texts.tooLong : texts.mermaidHint}</p>
          <CopyableText label="Mermaid" rows={11} text={`\`\`\`mermaid\n${mermaid}\`\`\`\n`} />
        </>
      )}
    </div>
  );
}
