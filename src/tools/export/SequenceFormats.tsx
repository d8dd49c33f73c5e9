import { useCallback, useState } from 'react';
import { drawSequence, PHONE_WIDTH } from '../../figure/draw-sequence';
import { SHARE_TEXTS, useTexts } from '../../i18n';
import { MAX_MERMAID_LENGTH, mermaidText } from '../../picture/sequence/mermaid-text';
import type { Sequence } from '../../picture/sequence/sequence-types';
import { SegmentedControl } from '../../ui';
import { CodeToCopy } from '../../views/CodeToCopy';
import { ImageExport, type PageLook } from './ImageExport';

interface SequenceFormatsProps {
  readonly sequence: Sequence;
  /** Names the rules that are off. */
  readonly warning: string;
  readonly title?: string;
  /** Without this, the file is named after the page's run. */
  readonly fileName?: string;
}

/** Previews and saves a sequence diagram as an image, or shows it as Mermaid text. */
export function SequenceFormats({ sequence, warning, title, fileName }: SequenceFormatsProps) {
  const texts = sequence.texts.export;
  // The copy box's texts load now, so that choosing Mermaid doesn't suspend the dialog and lose the focus.
  useTexts(SHARE_TEXTS);
  const [format, setFormat] = useState('image');
  const draw = useCallback(
    (look: PageLook) =>
      drawSequence(sequence, { ...look, title, width: format === 'narrow' ? PHONE_WIDTH : undefined }, warning),
    [sequence, title, format, warning],
  );
  const formats = [
    { value: 'image', label: texts.image },
    { value: 'narrow', label: texts.narrow },
    { value: 'mermaid', label: 'Mermaid' },
  ];
  const mermaid = format === 'mermaid' ? mermaidText(sequence, warning) : null;
  return (
    <>
      <SegmentedControl label={texts.format} value={format} choices={formats} onChange={setFormat} />
      {mermaid === null ? (
        <ImageExport
          draw={draw}
          name={format === 'narrow' ? 'sequence-phone' : 'sequence'}
          fileName={fileName && format === 'narrow' ? `${fileName}-phone` : fileName}
        />
      ) : (
        <>
          <p>{mermaid.length > MAX_MERMAID_LENGTH ? texts.tooLong : texts.mermaidHint}</p>
          <CodeToCopy name="Mermaid" text={`\`\`\`mermaid\n${mermaid}\`\`\`\n`} />
        </>
      )}
    </>
  );
}
