import './time.css';
import { useEffect, useState } from 'react';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { DIALOG_TEXTS, PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { type UiCommandId, uiCommandById, useAppState, useAppStore } from '../../store';
import { uiCommandContextOf } from '../../store/commands/command-hooks';
import { Button, Checkbox, Icon, IconButton, NumberField } from '../../ui';
import { parseNumberInput } from '../panels/number-input';
import { BreakpointList } from './BreakpointList';

/** Stepping, breakpoints, automatic speed and the loop. */
export function BreakpointsPanel() {
  const store = useAppStore();
  const { speed } = useTexts(PLAYBACK_TOOL_TEXTS);
  const auto = useAppState((state) => state.playback.auto);
  return (
    <div className="panel-stack">
      <Steps />
      <BreakpointList />
      <section className="time-tools stack">
        <h3>{speed.title}</h3>
        <Checkbox label={speed.auto} checked={auto} onChange={store.setAuto}>
          {speed.autoHint}
        </Checkbox>
      </section>
      <LoopFields />
    </div>
  );
}

function Steps() {
  const store = useAppStore();
  const { keyName } = useTexts();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).steps;
  const server = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : 0));
  const key = (id: UiCommandId) => (
    <kbd translate="no" className="key">
      {keyName(uiCommandById(id).keys[0])}
    </kbd>
  );
  const row = (by: 'single' | 'mark' | 'server' | 'round', label: string) => {
    const button = (id: UiCommandId) => ({
      variant: 'outline' as const,
      disabled: by === 'server' && server === 0,
      onClick: () => uiCommandById(id).run(uiCommandContextOf(store)),
    });
    return (
      <li>
        <span>{label}</span>
        {key(`${by}Back`)}
        <IconButton {...button(`${by}Back`)} label={texts.back(label)} icon={<Icon name="back" />} />
        <IconButton {...button(`${by}Forward`)} tip="end" label={texts.forward(label)} icon={<Icon name="forward" />} />
        {key(`${by}Forward`)}
      </li>
    );
  };
  return (
    <section className="time-tools stack">
      <h3>{texts.title}</h3>
      <ul className="step-ways">
        {row('single', texts.event)}
        {row('mark', texts.mark)}
        {row('server', texts.server(server))}
        {row('round', texts.round)}
      </ul>
      {server === 0 ? <p className="hint">{texts.noServer}</p> : null}
    </section>
  );
}

/** Up to one day, typed in milliseconds and stored in microseconds. */
const RANGE = { min: 0, max: 86_400_000, factor: 1000 };
const MIN_RANGE_LENGTH = 1000;

/** Sets the loop by numbers or from the play head. */
function LoopFields() {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).loop;
  const { faults } = useTexts(DIALOG_TEXTS).app;
  const loop = useAppState((state) => state.playback.loop);
  const [from, setFrom] = useState('');
  const [suggestedTo, setSuggestedTo] = useState('');
  const [typedTo, setTypedTo] = useState<string | null>(null);
  const to = typedTo ?? suggestedTo;
  useEffect(() => {
    setFrom(formatLinkTime(loop?.from ?? store.time()));
    setTypedTo(null);
    setSuggestedTo(formatLinkTime(loop?.to ?? (loop?.from ?? store.time()) + 300_000));
  }, [loop, store]);
  const start = parseNumberInput(from, RANGE, faults);
  const end = parseNumberInput(to, RANGE, faults);
  const order =
    start.fault === null && end.fault === null && end.value - start.value < MIN_RANGE_LENGTH ? texts.order : null;
  const isFaulty = start.fault !== null || end.fault !== null || order !== null;
  const startHere = () => {
    store.markLoop('from');
    // An end that's only suggested isn't applied, so that the reader can play on to the end that they want.
    if (typedTo !== null && end.fault === null) store.setLoop(store.time(), end.value);
  };
  const endHere = () => {
    // The start in the field may not have been applied yet.
    if (start.fault === null && Math.abs(store.time() - start.value) >= MIN_RANGE_LENGTH) store.setLoop(start.value);
    store.markLoop('to');
  };
  return (
    <form
      className="time-tools stack"
      onSubmit={(event) => {
        event.preventDefault();
        if (start.fault !== null || end.fault !== null) return;
        store.setLoop(start.value, end.value);
        if (store.time() < start.value || store.time() > end.value) store.seek(start.value);
      }}
    >
      <h3>{texts.title}</h3>
      <div className="loop-fields">
        <NumberField label={texts.from} unit="ms" text={from} fault={start.fault} onChange={setFrom} />
        <Button onClick={startHere}>{texts.fromHere}</Button>
        <NumberField label={texts.to} unit="ms" text={to} fault={end.fault ?? order} onChange={setTypedTo} />
        <Button onClick={endHere}>{texts.toHere}</Button>
      </div>
      <div className="wrap">
        <Button type="submit" variant="primary" disabled={isFaulty}>
          {texts.set}
        </Button>
        <Button disabled={loop === null} onClick={() => store.setLoop(null)}>
          {texts.off}
        </Button>
      </div>
    </form>
  );
}
