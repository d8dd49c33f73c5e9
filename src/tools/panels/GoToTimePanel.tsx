import { useState } from 'react';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { Button, NumberField } from '../../ui';
import { parseNumberInput } from './number-input';

/** Up to one day, because later times take too long to simulate. */
const RANGE = { min: 0, max: 86_400_000, factor: 1000 };

/** A form for seeking to a time in milliseconds. */
export function GoToTimePanel({ onClose }: { readonly onClose: () => void }) {
  const store = useAppStore();
  const texts = useTexts(DIALOG_TEXTS).app;
  const [text, setText] = useState(() => formatLinkTime(store.time()));
  const time = parseNumberInput(text, RANGE, texts.faults);
  return (
    <form
      className="panel-stack"
      onSubmit={(event) => {
        event.preventDefault();
        if (time.fault !== null) return;
        store.pauseAt(time.value);
        onClose();
      }}
    >
      <NumberField first label={texts.goTo.time} unit="ms" text={text} fault={time.fault} onChange={setText} />
      <div className="wrap">
        <Button type="submit" variant="primary" disabled={time.fault !== null}>
          {texts.goTo.go}
        </Button>
      </div>
    </form>
  );
}
