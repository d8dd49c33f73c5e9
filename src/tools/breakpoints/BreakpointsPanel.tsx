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
  return (
    <div className="panel-stack">
      <Steps />
      <BreakpointList />
      <AutoSpeed />
      <LoopFields />
    </div>
  );
}

interface StepKind {
  readonly label: string;
  readonly back: UiCommandId;
  readonly forward: UiCommandId;
  readonly disabled?: boolean;
}

function Steps() {
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).steps;
  const server = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : 0));
  const stepKinds: readonly StepKind[] = [
    { label: texts.event, back: 'singleBack', forward: 'singleForward' },
    { label: texts.mark, back: 'markBack', forward: 'markForward' },
    { label: texts.server(server), back: 'serverBack', forward: 'serverForward', disabled: server === 0 },
    { label: texts.round, back: 'roundBack', forward: 'roundForward' },
  ];
  return (
    <section className="time-tools stack">
      <h3>{texts.title}</h3>
      <ul className="step-ways">
        {stepKinds.map((way) => (
          <Steppers key={way.back} {...way} />
        ))}
      </ul>
      {server === 0 ? <p className="hint">{texts.noServer}</p> : null}
    </section>
  );
}

function Steppers({ label, back, forward, disabled = false }: StepKind) {
  const store = useAppStore();
  const words = useTexts();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).steps;
  const run = (id: UiCommandId) => () => uiCommandById(id).run(uiCommandContextOf(store));
  const keyOf = (id: UiCommandId) => words.keyName(uiCommandById(id).keys[0] ?? '');
  return (
    <li>
      <span>{label}</span>
      <kbd translate="no" className="key">
        {keyOf(back)}
      </kbd>
      <IconButton
        variant="outline"
        label={texts.back(label)}
        icon={<Icon name="back" />}
        disabled={disabled}
        onClick={run(back)}
      />
      <IconButton
        variant="outline"
        tip="end"
        label={texts.forward(label)}
        icon={<Icon name="forward" />}
        disabled={disabled}
        onClick={run(forward)}
      />
      <kbd translate="no" className="key">
        {keyOf(forward)}
      </kbd>
    </li>
  );
}

function AutoSpeed() {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).speed;
  const auto = useAppState((state) => state.playback.auto);
  return (
    <section className="time-tools stack">
      <h3>{texts.title}</h3>
      <Checkbox label={texts.auto} checked={auto} onChange={(on) => store.setAuto(on)}>
        {texts.autoHint}
      </Checkbox>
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
