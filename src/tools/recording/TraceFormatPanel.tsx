import { useState } from 'react';
import { TRACE_FORMAT_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { Button, Icon, SegmentedControl, useFocusableScroll } from '../../ui';
import { openPastedText } from '../files/open-file';
import { EXAMPLE_RECORDING, EXAMPLE_TRACE_LINES_BY_KIND } from './example-recording';
import { TRACE_RECORDER_SOURCE_CODE } from './recorders';
import './format.css';

type Recipe = keyof typeof TRACE_RECORDER_SOURCE_CODE;

export interface TraceFormatPanelProps {
  readonly onClose: () => void;
}

/** Documents the lines of a recording and how to write them. */
export function TraceFormatPanel({ onClose }: TraceFormatPanelProps) {
  const words = useTexts(TRACE_FORMAT_TEXTS);
  return (
    <div className="format">
      <p>{words.intro}</p>
      <h3>{words.lines}</h3>
      <dl className="format__lines">
        {(Object.keys(EXAMPLE_TRACE_LINES_BY_KIND) as (keyof typeof EXAMPLE_TRACE_LINES_BY_KIND)[]).map((kind) => (
          <div key={kind}>
            <dt>
              <code translate="no">{EXAMPLE_TRACE_LINES_BY_KIND[kind]}</code>
            </dt>
            <dd>{words.kinds[kind]}</dd>
          </div>
        ))}
      </dl>
      <h3>{words.fields}</h3>
      <p>{words.fieldsText}</p>
      <h3>{words.tips}</h3>
      <ul>
        {words.tipList.map((tip) => (
          <li key={tip}>{tip}</li>
        ))}
      </ul>
      <Recipes />
      <Example onClose={onClose} />
    </div>
  );
}

function Recipes() {
  const words = useTexts(TRACE_FORMAT_TEXTS);
  const [recipe, setRecipe] = useState<Recipe>('Python');
  const choices = (Object.keys(TRACE_RECORDER_SOURCE_CODE) as Recipe[]).map((value) => ({ value, label: value }));
  return (
    <>
      <h3>{words.recipes}</h3>
      <SegmentedControl label={words.recipe} value={recipe} choices={choices} onChange={setRecipe} />
      <Code label={recipe} text={TRACE_RECORDER_SOURCE_CODE[recipe]} />
    </>
  );
}

function Example({ onClose }: TraceFormatPanelProps) {
  const store = useAppStore();
  const words = useTexts(TRACE_FORMAT_TEXTS);
  const open = () => {
    onClose();
    void openPastedText(store, EXAMPLE_RECORDING);
  };
  return (
    <>
      <h3>{words.example}</h3>
      <Button icon={<Icon name="open" />} onClick={open}>
        {words.open}
      </Button>
      <Code label={words.example} text={EXAMPLE_RECORDING} />
    </>
  );
}

function Code({ label, text }: { readonly label: string; readonly text: string }) {
  const words = useTexts(TRACE_FORMAT_TEXTS);
  const [copied, setCopied] = useState('');
  const copy = () =>
    navigator.clipboard?.writeText(text).then(
      () => setCopied(text),
      () => undefined,
    );
  const stop = useFocusableScroll<HTMLPreElement>(label);
  const isCopied = copied === text;
  return (
    <div className="format__code">
      <Button icon={<Icon name={isCopied ? 'check' : 'copy'} />} onClick={copy}>
        {isCopied ? words.copied : words.copy}
      </Button>
      <pre translate="no" {...stop}>
        {text}
      </pre>
    </div>
  );
}
