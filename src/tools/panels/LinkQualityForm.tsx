import { useState } from 'react';
import { LATENCY_SHAPES, type LatencyShape, type LinkQuality } from '../../engine/sim';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { Button, NumberField, SelectField } from '../../ui';
import { formatNumberInput, MILLISECONDS_INPUT_RANGE, PERCENT_INPUT_RANGE, parseNumberInput } from './number-input';

interface QualityFormProps {
  /** The initial values. */
  readonly quality: LinkQuality;
  readonly onApply: (quality: LinkQuality) => void;
}

/** Fields for latency, loss and duplication, each with its error. */
export function LinkQualityForm({ quality, onApply }: QualityFormProps) {
  const texts = useTexts(DIALOG_TEXTS).app;
  const words = texts.network;
  const [min, setMin] = useState(formatNumberInput(quality.latency.min, MILLISECONDS_INPUT_RANGE));
  const [max, setMax] = useState(formatNumberInput(quality.latency.max, MILLISECONDS_INPUT_RANGE));
  const [shape, setShape] = useState<LatencyShape>(quality.shape);
  const [loss, setLoss] = useState(formatNumberInput(quality.loss, PERCENT_INPUT_RANGE));
  const [duplication, setDuplication] = useState(formatNumberInput(quality.duplication, PERCENT_INPUT_RANGE));
  const least = parseNumberInput(min, MILLISECONDS_INPUT_RANGE, texts.faults);
  const most = parseNumberInput(max, MILLISECONDS_INPUT_RANGE, texts.faults);
  const lost = parseNumberInput(loss, PERCENT_INPUT_RANGE, texts.faults);
  const repeated = parseNumberInput(duplication, PERCENT_INPUT_RANGE, texts.faults);
  const order = least.fault === null && most.fault === null && most.value < least.value ? texts.faults.order : null;
  const isFaulty = [least, most, lost, repeated].some(({ fault }) => fault !== null) || order !== null;
  return (
    <form
      className="panel-stack"
      onSubmit={(event) => {
        event.preventDefault();
        if (isFaulty) return;
        const latency = { min: least.value, max: most.value };
        onApply({ latency, shape, loss: lost.value, duplication: repeated.value });
      }}
    >
      <div className="field-grid">
        <NumberField label={words.latencyMin} unit="ms" text={min} fault={least.fault} onChange={setMin} />
        <NumberField label={words.latencyMax} unit="ms" text={max} fault={most.fault ?? order} onChange={setMax} />
        <NumberField label={words.loss} unit="%" text={loss} fault={lost.fault} onChange={setLoss} />
        <NumberField
          label={words.duplication}
          unit="%"
          text={duplication}
          fault={repeated.fault}
          onChange={setDuplication}
        />
      </div>
      <SelectField
        label={words.shape}
        value={shape}
        choices={LATENCY_SHAPES.map((value) => ({ value, label: words.shapes[value] }))}
        onChange={setShape}
      />
      <div className="wrap">
        <Button type="submit" variant="primary" disabled={isFaulty}>
          {texts.apply}
        </Button>
      </div>
    </form>
  );
}
