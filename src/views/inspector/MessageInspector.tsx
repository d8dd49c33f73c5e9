import { useCallback, useMemo } from 'react';
import type { Frame, MessageView } from '../../engine/trace/frame-types';
import type { MessageField } from '../../engine/trace/protocol-kit';
import { formatInstant, formatNumber, INSPECTOR_TEXTS, type InspectorTexts, type Texts, useTexts } from '../../i18n';
import { messageText } from '../../picture/texts/message-text';
import { type StageSelection, type UiCommandId, useAppState, useFrameSelector } from '../../store';
import { useUiCommand } from '../../store/commands/command-hooks';
import { shallowEqual } from '../../store/shallow-equal';
import { Button, Icon, type IconName } from '../../ui';
import { InspectorField } from './InspectorField';

type InspectedMessage = Pick<MessageView, 'message' | 'phase' | 'dropReason' | 'sentAt' | 'arrivesAt'>;

const MAX_HALF_ROW_CHARS = 22;

const isSameState = (a: InspectedMessage | null, b: InspectedMessage | null): boolean =>
  a === null || b === null ? a === b : shallowEqual(a, b);

/** Shows a message's RPC fields, its arrival time, and the actions on it. `id` is the key of its flight. */
export function MessageInspector({ id }: { readonly id: number }) {
  const texts = useTexts();
  const words = useTexts(INSPECTOR_TEXTS).app.message;
  const select = useCallback((frame: Frame) => messageStateOf(frame, id), [id]);
  const state = useFrameSelector(select, isSameState);
  const kit = useAppState(({ session }) => session.trace.kit);
  const target = useMemo((): StageSelection => ({ type: 'message', key: id }), [id]);
  if (state === null) return <p className="inspector__empty">{words.gone}</p>;
  const { message } = state;
  return (
    <>
      <div className="inspector__head">
        <h2>{message.type}</h2>
      </div>
      <div className="inspector__buttons">
        <MessageButton id="drop" icon="drop" word="drop" target={target} />
        <MessageButton id="duplicate" icon="copy" word="duplicate" target={target} />
        <MessageButton id="deliver" icon="deliver" word="deliver" target={target} />
      </div>
      <p>{messageText(texts.stage, message, kit.appearanceOf(message))}</p>
      <dl className="computer">
        <InspectorField name={words.from}>{texts.common.server(message.from)}</InspectorField>
        <InspectorField name={words.to}>{texts.common.server(message.to)}</InspectorField>
        <InspectorField name={words.sent}>{formatInstant(state.sentAt)}</InspectorField>
        <Arrival state={state} />
        {kit.fieldsOf(message).map(({ name, value }) => {
          const text = valueText(value, texts, words);
          return (
            <InspectorField key={name} name={name} isWide={name.length + text.length > MAX_HALF_ROW_CHARS}>
              {text}
            </InspectorField>
          );
        })}
      </dl>
    </>
  );
}

function messageStateOf(frame: Frame, id: number): InspectedMessage | null {
  const view = frame.messages.find(({ key }) => key === id);
  if (view === undefined) return null;
  const { message, phase, dropReason, sentAt, arrivesAt } = view;
  return { message, phase, dropReason, sentAt, arrivesAt };
}

function Arrival({ state }: { readonly state: InspectedMessage }) {
  const words = useTexts(INSPECTOR_TEXTS).app.message;
  const { phase, dropReason, arrivesAt } = state;
  const select = useCallback(
    (frame: Frame) => Math.ceil(Math.max(0, arrivesAt - frame.time) / 1000) * 1000,
    [arrivesAt],
  );
  const left = useFrameSelector(select);
  const value =
    dropReason === 'cut'
      ? words.doomed
      : phase === 'held'
        ? words.held
        : phase === 'waiting'
          ? words.waiting
          : `${formatInstant(arrivesAt)} (${words.arrivesIn(left)})`;
  return <InspectorField name={words.arrives}>{value}</InspectorField>;
}

type Words = InspectorTexts['app']['message'];

function valueText(value: MessageField['value'], { common }: Texts, words: Words): string {
  if (typeof value === 'string') return value;
  if (typeof value === 'number') return formatNumber(value);
  if (typeof value === 'boolean') return value ? words.yes : words.no;
  if ('server' in value) return common.server(value.server);
  if ('term' in value) return words.conflict(value.term, value.index);
  return value.count === 0 ? words.noEntries : words.entries(value.after + 1, value.after + value.count);
}

interface MessageButtonProps {
  readonly id: UiCommandId;
  readonly icon: IconName;
  readonly word: 'drop' | 'duplicate' | 'deliver';
  readonly target: StageSelection;
}

function MessageButton({ id, icon, word, target }: MessageButtonProps) {
  const { enabled, run } = useUiCommand(id, target);
  const words = useTexts(INSPECTOR_TEXTS).app.message.buttons;
  return (
    <Button icon={<Icon name={icon} size={15} />} disabled={!enabled} onClick={run}>
      {words[word]}
    </Button>
  );
}
