import { useState } from 'react';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { Button, FieldGroup, NumberField } from '../../ui';
import { formatNumberInput, MILLISECONDS_INPUT_RANGE, type NumberInputRange, parseNumberInput } from './number-input';

const MILLION = 1_000_000;
const RATE: NumberInputRange = {
  min: RUN_LIMITS.clockRateLeast / MILLION,
  max: RUN_LIMITS.clockRateMost / MILLION,
  factor: MILLION,
};
const OFFSET: NumberInputRange = { ...MILLISECONDS_INPUT_RANGE, min: -MILLISECONDS_INPUT_RANGE.max };

/** The clock and disk of the selected server. */
export function ClockAndDiskPanel() {
  const words = useTexts(DIALOG_TEXTS).app.machine;
  const id = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : null));
  if (id === null) return <p>{words.noServer}</p>;
  return (
    <div key={id} className="panel-stack">
      <ClockForm id={id} />
      <DiskForm id={id} />
    </div>
  );
}

function ClockForm({ id }: { readonly id: number }) {
  const store = useAppStore();
  const texts = useTexts(DIALOG_TEXTS).app;
  const words = texts.machine;
  const server = store.frame().servers[id - 1];
  const [rate, setRate] = useState(formatNumberInput(server?.clockRate ?? MILLION, RATE));
  const [offset, setOffset] = useState(formatNumberInput(server?.clockOffset ?? 0, OFFSET));
  const speed = parseNumberInput(rate, RATE, texts.faults);
  const ahead = parseNumberInput(offset, OFFSET, texts.faults);
  const isFaulty = speed.fault !== null || ahead.fault !== null;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (!isFaulty) store.act({ type: 'setClock', server: id, rate: speed.value, offset: ahead.value });
      }}
    >
      <FieldGroup label={words.clock}>
        <NumberField label={words.rate} unit={words.rateUnit} text={rate} fault={speed.fault} onChange={setRate} />
        <NumberField label={words.offset} unit="ms" text={offset} fault={ahead.fault} onChange={setOffset} />
        <div className="wrap">
          <Button type="submit" variant="primary" disabled={isFaulty}>
            {texts.apply}
          </Button>
        </div>
      </FieldGroup>
    </form>
  );
}

function DiskForm({ id }: { readonly id: number }) {
  const store = useAppStore();
  const texts = useTexts(DIALOG_TEXTS).app;
  const words = texts.machine;
  const disk = store.cluster().hosts[id - 1]?.disk ?? { min: 0, max: 0 };
  const [min, setMin] = useState(formatNumberInput(disk.min, MILLISECONDS_INPUT_RANGE));
  const [max, setMax] = useState(formatNumberInput(disk.max, MILLISECONDS_INPUT_RANGE));
  const least = parseNumberInput(min, MILLISECONDS_INPUT_RANGE, texts.faults);
  const most = parseNumberInput(max, MILLISECONDS_INPUT_RANGE, texts.faults);
  const order = least.fault === null && most.fault === null && most.value < least.value ? texts.faults.order : null;
  const isFaulty = least.fault !== null || most.fault !== null || order !== null;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (!isFaulty) store.act({ type: 'setDisk', server: id, latency: { min: least.value, max: most.value } });
      }}
    >
      <FieldGroup label={words.disk}>
        <NumberField label={words.diskMin} unit="ms" text={min} fault={least.fault} onChange={setMin} />
        <NumberField label={words.diskMax} unit="ms" text={max} fault={most.fault ?? order} onChange={setMax} />
        <div className="wrap">
          <Button type="submit" variant="primary" disabled={isFaulty}>
            {texts.apply}
          </Button>
        </div>
      </FieldGroup>
    </form>
  );
}
