import { type FormEvent, useCallback, useState } from 'react';
import type { Operation } from '../../engine/cluster-model';
import type { Frame } from '../../engine/trace/frame-types';
import { CLIENT_TEXTS, DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { useUiCommand } from '../../store/commands/command-hooks';
import { sendByHand } from '../../store/commands/send-by-hand';
import { Button, SegmentedControl, SelectField, TextField } from '../../ui';
import {
  draftToOperation,
  OPERATION_KINDS,
  type OperationDraft,
  READ_MODE_CHOICES,
  type ReadModeChoice,
} from '../../views/client/operation-draft';
import { AUTOMATIC_REQUEST_TARGET, requestTargetOf, useRequestTargets } from '../../views/client/request-targets';

/** A form for one operation with all its options, and the client that sends it. */
export function NewOperationPanel() {
  const store = useAppStore();
  const texts = useTexts(CLIENT_TEXTS);
  const words = useTexts(DIALOG_TEXTS).compose;
  const { operations } = useAppState(({ session }) => session.trace.kit);
  const targets = useRequestTargets();
  const [draft, setDraft] = useState<OperationDraft>({ kind: 'put', key: 'x', value: '1', expected: '', read: 'log' });
  const [target, setTarget] = useState(AUTOMATIC_REQUEST_TARGET);
  const operation = draftToOperation(draft);
  const send = (event: FormEvent) => {
    event.preventDefault();
    if (operation !== null) sendByHand(store, operation, requestTargetOf(target));
  };
  return (
    <div className="panel-stack">
      <ClientChoice />
      <form className="panel-stack" onSubmit={send} autoComplete="off">
        <SelectField
          label={words.kind}
          value={draft.kind}
          choices={OPERATION_KINDS.filter((kind) => operations.includes(kind)).map((value) => ({
            value,
            label: words.kinds[value],
          }))}
          onChange={(kind) => setDraft({ ...draft, kind })}
        />
        <DraftFields draft={draft} operation={operation} onChange={setDraft} />
        <SelectField label={texts.target} value={target} choices={targets} onChange={setTarget} />
        <div className="wrap">
          <Button type="submit" variant="primary" disabled={operation === null}>
            {texts.send}
          </Button>
        </div>
      </form>
      <CrashClient />
    </div>
  );
}

interface DraftFieldsProps {
  readonly draft: OperationDraft;
  readonly operation: Operation | null;
  readonly onChange: (draft: OperationDraft) => void;
}

function DraftFields({ draft, operation, onChange }: DraftFieldsProps) {
  const words = useTexts(DIALOG_TEXTS).compose;
  const { kind } = draft;
  const set = (part: Partial<OperationDraft>) => onChange({ ...draft, ...part });
  const typed = { spellCheck: false, 'aria-invalid': operation === null };
  const hasValue = kind === 'put' || kind === 'append' || kind === 'cas';
  return (
    <>
      <div className="field-grid">
        <TextField label={words.key} value={draft.key} {...typed} onChange={(key) => set({ key })} />
        {hasValue ? (
          <TextField label={words.value} value={draft.value} {...typed} onChange={(value) => set({ value })} />
        ) : null}
      </div>
      {kind === 'cas' ? (
        <TextField
          label={words.expected}
          value={draft.expected}
          spellCheck={false}
          onChange={(expected) => set({ expected })}
        />
      ) : null}
      {kind === 'get' ? <ReadModes read={draft.read} onChange={(read) => set({ read })} /> : null}
    </>
  );
}

/** The read modes, each with its guarantee and, if it has one, its counterpart in Consul. */
function ReadModes({
  read,
  onChange,
}: {
  readonly read: ReadModeChoice;
  readonly onChange: (read: ReadModeChoice) => void;
}) {
  const words = useTexts(DIALOG_TEXTS).compose;
  return (
    <fieldset className="field-group sections">
      <legend className="field-group__label">{words.mode}</legend>
      {READ_MODE_CHOICES.map((mode) => (
        <label key={mode} className="read-mode">
          <input type="radio" name="read-mode" checked={mode === read} onChange={() => onChange(mode)} />
          <strong>{words.modes[mode]}</strong>
          <span>{mode === 'log' ? '' : words.consul[mode]}</span>
          <p>{words.promises[mode]}</p>
        </label>
      ))}
    </fieldset>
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
