import { type FormEvent, useCallback, useId, useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { CLIENT_TEXTS, DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { useUiCommand } from '../../store/commands/command-hooks';
import {
  READ_MODE_CHOICES,
  type ReadModeChoice,
  readByHand,
  readOf,
  sendByHand,
  usualReadMode,
} from '../../store/commands/send-by-hand';
import { parseOperation } from '../../store/texts/operation-text';
import { Button, SegmentedControl, SelectField } from '../../ui';
import { RecentOperations } from '../../views/client/RecentOperations';
import { AUTOMATIC_REQUEST_TARGET, requestTargetOf, useRequestTargets } from '../../views/client/request-targets';
import { useNextValue } from '../../views/useClusterMoves';
import { Fold } from './Fold';

const HISTORY_ROWS = 6;

/** Sends writes and reads, and shows their results. */
export function ClientPanel() {
  const store = useAppStore();
  const texts = useTexts(CLIENT_TEXTS);
  const words = useTexts(DIALOG_TEXTS).compose;
  const { operations } = useAppState(({ session }) => session.trace.kit);
  const { regions } = useTexts().app;
  const faultId = useId();
  const targets = useRequestTargets();
  const example = texts.example(useNextValue());
  const [chosen, setTarget] = useState(AUTOMATIC_REQUEST_TARGET);
  // Undo may have removed the chosen server.
  const target = Number(chosen) < targets.length ? chosen : AUTOMATIC_REQUEST_TARGET;
  const server = requestTargetOf(target);
  const [text, setText] = useState('');
  const [isFaulty, setFaulty] = useState(false);
  const [chosenMode, setMode] = useState<ReadModeChoice | null>(null);
  const hasModes = operations.includes('read');
  // A follower would redirect any other read to the leader.
  const usualMode = useFrameSelector((frame) =>
    hasModes && server !== null && frame.servers[server - 1]?.role !== 'leader' ? 'stale' : usualReadMode(frame),
  );
  const mode = chosenMode ?? usualMode;
  const syntax = texts.badOperation(operations.length === 1);
  const send = (event: FormEvent) => {
    event.preventDefault();
    const operation = parseOperation(text.trim() === '' ? example : text);
    const isKnown = operation !== null && operations.includes(operation.type);
    setFaulty(!isKnown);
    if (!isKnown) return;
    const lacksMode = operation.type === 'get' && !/log\s*$/i.test(text);
    if (sendByHand(store, lacksMode ? readOf(operation.key, mode) : operation, server)) setText('');
  };
  // The field may hold a whole operation, or only a key.
  const read = () => readByHand(store, server, mode, (parseOperation(`${text}?`) ?? parseOperation(text))?.key);
  const hasClients = useFrameSelector(useCallback((frame: Frame) => frame.clients.length > 0, []));
  if (!hasClients) return <p>{texts.noClients}</p>;
  return (
    <section className="panel-stack" aria-label={regions.client}>
      <ClientChoice />
      <form className="composer" onSubmit={send} autoComplete="off">
        <SelectField quiet label={texts.target} value={target} choices={targets} onChange={setTarget} />
        <input
          className="input"
          aria-label={texts.operation}
          aria-invalid={isFaulty}
          aria-describedby={faultId}
          placeholder={example}
          spellCheck={false}
          value={text}
          onChange={(event) => {
            setText(event.target.value);
            setFaulty(false);
          }}
        />
        <Button type="submit" variant="primary">
          {texts.send}
        </Button>
        <p id={faultId} className="field__fault" aria-live="polite">
          {isFaulty ? syntax : ''}
        </p>
        {hasModes && (
          <SegmentedControl
            label={words.mode}
            value={mode}
            choices={READ_MODE_CHOICES.map((value) => ({ value, label: words.modes[value] }))}
            onChange={setMode}
          />
        )}
        {operations.includes('get') && (
          <Button type="button" variant="primary" onClick={read}>
            {texts.read}
          </Button>
        )}
        {hasModes && <p className="check__hint">{words.promises[mode]}</p>}
      </form>
      <RecentOperations count={HISTORY_ROWS} />
      <Fold label={texts.more}>
        <p>{syntax}</p>
        <CrashClient />
      </Fold>
    </section>
  );
}

/** Chooses which client sends the operation. Renders nothing if there are fewer than two. */
function ClientChoice() {
  const store = useAppStore();
  const words = useTexts(DIALOG_TEXTS).compose;
  const client = useAppState(({ session }) => session.client);
  const count = useFrameSelector(useCallback((frame: Frame) => frame.clients.length, []));
  if (count < 2) return null;
  return (
    <SegmentedControl
      label={words.client}
      value={client}
      choices={Array.from({ length: count }, (_, i) => ({ value: i + 1, label: words.clientName(i + 1) }))}
      onChange={(id) => store.chooseClient(id)}
    />
  );
}

function CrashClient() {
  const words = useTexts(DIALOG_TEXTS).compose;
  const { enabled, state, run } = useUiCommand('crashClient');
  return (
    <>
      <div className="wrap">
        <Button disabled={!enabled} onClick={run}>
          {state === 1 ? words.restart : words.crash}
        </Button>
      </div>
      <p>{words.crashHint}</p>
    </>
  );
}
