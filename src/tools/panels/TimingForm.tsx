import { useState } from 'react';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { Button, NumberField } from '../../ui';
import { formatNumberInput, MILLISECONDS_INPUT_RANGE, parseNumberInput } from './number-input';

const RANGE = { ...MILLISECONDS_INPUT_RANGE, min: 1 };

export function TimingForm() {
  const store = useAppStore();
  const texts = useTexts(DIALOG_TEXTS).app;
  const words = texts.timing;
  const { timing } = store.frame();
  const [min, setMin] = useState(formatNumberInput(timing.electionMin, RANGE));
  const [max, setMax] = useState(formatNumberInput(timing.electionMax, RANGE));
  const [heartbeatText, setHeartbeatText] = useState(formatNumberInput(timing.heartbeat, RANGE));
  const least = parseNumberInput(min, RANGE, texts.faults);
  const most = parseNumberInput(max, RANGE, texts.faults);
  const heartbeat = parseNumberInput(heartbeatText, RANGE, texts.faults);
  const order = least.fault === null && most.fault === null && most.value <= least.value ? texts.faults.above : null;
  const isFaulty = [least, most, heartbeat].some(({ fault }) => fault !== null) || order !== null;
  return (
    <form
      className="panel-stack"
      onSubmit={(event) => {
        event.preventDefault();
        if (isFaulty) return;
        const next = { electionMin: least.value, electionMax: most.value, heartbeat: heartbeat.value };
        store.act({ type: 'setTiming', timing: next });
      }}
    >
      <p>{words.intro}</p>
      <NumberField label={words.electionMin} unit="ms" text={min} fault={least.fault} onChange={setMin} />
      <NumberField label={words.electionMax} unit="ms" text={max} fault={most.fault ?? order} onChange={setMax} />
      <NumberField
        label={words.heartbeat}
        unit="ms"
        text={heartbeatText}
        fault={heartbeat.fault}
        onChange={setHeartbeatText}
      />
      {!isFaulty && heartbeat.value >= least.value ? <p className="warning">{words.risky}</p> : null}
      <div className="wrap">
        <Button type="submit" variant="primary" disabled={isFaulty}>
          {texts.apply}
        </Button>
      </div>
    </form>
  );
}
