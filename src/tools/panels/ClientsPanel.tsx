import { useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore, useFrameSelector } from '../../store';
import { Button, NumberField } from '../../ui';
import { formatNumberInput, MILLISECONDS_INPUT_RANGE, parseNumberInput } from './number-input';

const modeOf = ({ options }: Frame): string => options.mode ?? '';

/** How often clients send operations by themselves; 0: never. */
export function ClientsPanel() {
  const store = useAppStore();
  const texts = useTexts(DIALOG_TEXTS).app;
  const [text, setText] = useState(() =>
    formatNumberInput(store.frame().clients[0]?.interval ?? 0, MILLISECONDS_INPUT_RANGE),
  );
  const interval = parseNumberInput(text, MILLISECONDS_INPUT_RANGE, texts.faults);
  const inVain = texts.clients.inVain[useFrameSelector(modeOf)];
  return (
    <form
      className="panel-stack"
      onSubmit={(event) => {
        event.preventDefault();
        if (interval.fault === null) store.act({ type: 'setClients', interval: interval.value });
      }}
    >
      <p>{texts.clients.intro}</p>
      {inVain === undefined ? null : (
        <>
          <p className="warning">{inVain}</p>
          <div className="wrap">
            <Button onClick={() => store.newCluster(store.frame().servers.length)}>{texts.clients.usual}</Button>
          </div>
        </>
      )}
      <NumberField label={texts.clients.custom} unit="ms" text={text} fault={interval.fault} onChange={setText} />
      <div className="wrap">
        <Button type="submit" variant="primary" disabled={interval.fault !== null}>
          {texts.apply}
        </Button>
      </div>
    </form>
  );
}
