import { useState } from 'react';
import { TRACE_FORMAT_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { Button, Icon, SegmentedControl } from '../../ui';
import { CodeToCopy } from '../../views/CodeToCopy';
import { openPastedText } from '../files/open-file';
import { EXAMPLE_RECORDING, EXAMPLE_TRACE_LINES_BY_KIND } from './example-recording';
import { TRACE_RECORDER_SOURCE_CODE } from './recorders';
import './format.css';

type Recipe = keyof typeof TRACE_RECORDER_SOURCE_CODE;

/** Documents the lines of a recording and how to write them. */
export function TraceFormatPanel({ onClose }: { readonly onClose: () => void }) {
  const store = useAppStore();
  const words = useTexts(TRACE_FORMAT_TEXTS);
  const [recipe, setRecipe] = useState<Recipe>('Python');
  const recipes = (Object.keys(TRACE_RECORDER_SOURCE_CODE) as Recipe[]).map((value) => ({ value, label: value }));
  const openExample = () => {
    onClose();
    void openPastedText(store, EXAMPLE_RECORDING);
  };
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
      <h3>{words.recipes}</h3>
      <SegmentedControl label={words.recipe} value={recipe} choices={recipes} onChange={setRecipe} />
      <CodeToCopy variant="outline" name={recipe} text={TRACE_RECORDER_SOURCE_CODE[recipe]} />
      <h3>{words.example}</h3>
      <Button icon={<Icon name="open" />} onClick={openExample}>
        {words.open}
      </Button>
      <CodeToCopy variant="outline" name={words.example} text={EXAMPLE_RECORDING} />
    </div>
  );
}
