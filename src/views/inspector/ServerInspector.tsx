import { useCallback, useMemo } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import { DEFAULT_PROTOCOL } from '../../engine/protocols/default-protocol';
import type { JsonLikeValue } from '../../engine/protocols/user-defined/behavior-types';
import { formatJsonLikeValue } from '../../engine/protocols/user-defined/format-values';
import type { Frame } from '../../engine/trace/frame-types';
import type { ProtocolKit } from '../../engine/trace/protocol-kit';
import { isRecord } from '../../engine/utils';
import { INSPECTOR_TEXTS, useTexts } from '../../i18n';
import { ServerBadge, TermChip } from '../../picture/marks/badges';
import {
  commandSuitsProtocol,
  type StageSelection,
  type UiCommandId,
  uiCommandById,
  useAppState,
  useAppStore,
  useFrameSelector,
} from '../../store';
import { useUiCommand } from '../../store/commands/command-hooks';
import { Button, onSingleClick } from '../../ui';
import { RaftServerStateFields } from '../raft/RaftServerStateFields';
import { InspectorField } from './InspectorField';
import { type InspectorServerState, inspectorServerStateOf, isSameInspectorServerState } from './server-state';

/** Shows what a server is doing, its state, and buttons for these commands. */
export function ServerInspector({
  id,
  commands,
}: {
  readonly id: ServerId;
  readonly commands: readonly UiCommandId[];
}) {
  const select = useCallback((frame: Frame) => inspectorServerStateOf(frame, id), [id]);
  const state = useFrameSelector(select, isSameInspectorServerState);
  if (state === null) return null;
  return (
    <>
      <Head state={state} />
      <div className="inspector__buttons">
        {commands.map((command) => (
          <CommandButton key={command} id={command} server={id} />
        ))}
      </div>
      <State state={state} />
    </>
  );
}

function State({ state }: { readonly state: InspectorServerState }) {
  const kit = useAppState(({ session }) => session.trace.kit);
  return (
    <>
      {kit.id === DEFAULT_PROTOCOL ? <RaftServerStateFields state={state} /> : null}
      {kit.stateOf === undefined ? null : <Fields id={state.id} stateOf={kit.stateOf} />}
      <ServerDetails state={state} />
    </>
  );
}

interface FieldsProps {
  readonly id: ServerId;
  readonly stateOf: NonNullable<ProtocolKit['stateOf']>;
}

/** Lists a server's state fields. A user's protocol supplies its own field names. */
function Fields({ id, stateOf }: FieldsProps) {
  const store = useAppStore();
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  const { parts } = useTexts().common;
  const isOwn = useAppState(({ session }) => session.trace.kit.id === 'own');
  useFrameSelector(useCallback((frame: Frame) => frame.transitions, []));
  const host = store.cluster().hosts[id - 1];
  return (
    <dl className="duties">
      {Object.entries(host === undefined ? {} : stateOf(host))
        .filter(([name]) => isOwn || name in words.fields)
        .map(([name, value]) => (
          <InspectorField key={name} name={isOwn ? name : words.fields[name]}>
            {isOwn ? formatJsonLikeValue(value as JsonLikeValue) : formatField(value, words, parts)}
          </InspectorField>
        ))}
    </dl>
  );
}

/** Formats a field's value. For a list of lists, it shows only the first element of each inner list. */
function formatField(
  value: unknown,
  { none, storeEmpty }: { readonly none: string; readonly storeEmpty: string },
  parts: (items: readonly string[]) => string,
): string {
  if (Array.isArray(value)) return parts(value.map((one) => String([one].flat()[0]))) || none;
  if (!isRecord(value)) return String(value ?? none);
  const pairs = Object.entries(value).map(([key, stored]) => `${key}=${stored}`);
  return parts(pairs) || storeEmpty;
}

function Head({ state }: { readonly state: InspectorServerState }) {
  const texts = useTexts();
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  const { id, role, status, term, isolated } = state;
  const apart = state.membership === 'voter' || role !== 'follower' ? null : state.membership;
  const does = apart === null ? texts.stage.says(state.stateLabel) : texts.stage.standing[apart];
  const chip = texts.stage.chip(term);
  const name = status === 'crashed' ? words.crashed : status === 'paused' ? words.paused : does;
  return (
    <div className="inspector__head">
      <svg width="32" height="32" viewBox="-12 -10 24 24" aria-hidden="true">
        <ServerBadge look={apart === null ? role : 'outsider'} status={status} term={term} y={4} />
      </svg>
      <h2>{words.title(id, name)}</h2>
      {isolated ? <span className="inspector__note">{words.isolated}</span> : null}
      {chip === '' ? null : (
        <svg className="inspector__chip" width="66" height="28" viewBox="-26 -11 52 22" role="img" aria-label={chip}>
          <TermChip term={term} text={chip} />
        </svg>
      )}
    </div>
  );
}

function CommandButton({ id, server }: { readonly id: UiCommandId; readonly server: ServerId }) {
  const store = useAppStore();
  const suits = useAppState(({ session }) => commandSuitsProtocol(uiCommandById(id), session.trace.kit));
  const target = useMemo((): StageSelection => ({ type: 'server', id: server }), [server]);
  const { label, enabled, run } = useUiCommand(id, target);
  const act = () => {
    // Select the server so that the inspector keeps showing it after it stops being the leader.
    store.select(target);
    run();
  };
  return suits ? (
    <Button disabled={!enabled} onClick={onSingleClick(act)}>
      {label}
    </Button>
  ) : null;
}

/** Shows the clock and the message queues, which servers have in every protocol. */
function ServerDetails({ state }: { readonly state: InspectorServerState }) {
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  return (
    <dl className="computer">
      <InspectorField name={words.clock}>
        {words.clockValue(state.clockRate / 1_000_000, state.clockOffset)}
      </InspectorField>
      <InspectorField name={words.queue}>{words.queueValue(state.waiting, state.outgoing)}</InspectorField>
    </dl>
  );
}
