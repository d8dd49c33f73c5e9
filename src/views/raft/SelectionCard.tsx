import './selection-card.css';
import { type ReactNode, useCallback, useEffect } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import { DEFAULT_PROTOCOL } from '../../engine/protocols/default-protocol';
import type { Frame } from '../../engine/trace/frame-types';
import type { MessageField } from '../../engine/trace/protocol-kit';
import { useTexts } from '../../i18n';
import { ServerBadge } from '../../picture/marks/badges';
import { type StageSelection, type UiCommandId, useAppState, useAppStore, useFrameSelector } from '../../store';
import { uiCommandContextOf } from '../../store/commands/command-hooks';
import { commandMenuItems } from '../../store/commands/command-menu-items';
import { Button, Icon, MenuButton, onSingleClick } from '../../ui';
import { itemsByHand } from '../by-hand/hand-on-store';
import { useExampleWrite } from '../useClusterMoves';
import { useSelectedMessage } from '../useSelectedMessage';

const COMMANDS = {
  server: [
    ['crash', 'expireTimer', 'isolate'],
    ['inspector', 'transfer', 'freeze', 'slowDisk', 'readHere', 'membership', 'compact', 'wipe'],
  ],
  message: [['drop', 'duplicate', 'deliver'], ['inspector']],
} satisfies Record<StageSelection['type'], UiCommandId[][]>;

/** Whether servers and messages have cards, which only Raft's do. Other protocols' have a menu instead. */
export const useHasCards = (): boolean => useAppState(({ session }) => session.trace.kit.id === DEFAULT_PROTOCOL);

export const SelectionCard = ({ target }: { readonly target: StageSelection }) =>
  target.type === 'server' ? <ServerCard id={target.id} /> : <MessageCard />;

function stateOf({ servers }: Frame, id: ServerId) {
  if (id > servers.length) return null;
  const { role, status, stateLabel, isolated, term, votedFor, commitIndex } = servers[id - 1];
  return { role, status, stateLabel, isolated, term, votedFor, commitIndex };
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

function ServerCard({ id }: { readonly id: ServerId }) {
  const store = useAppStore();
  const texts = useTexts();
  const { app, common, stage } = texts;
  const write = useExampleWrite(id);
  const state = useFrameSelector(
    useCallback((frame: Frame) => stateOf(frame, id), [id]),
    isSame,
  );
  if (state === null) return null;
  const { role, status, term, votedFor, commitIndex, stateLabel } = state;
  const fields = [
    { name: 'currentTerm', value: term },
    { name: 'votedFor', value: votedFor === null ? '–' : { server: votedFor } },
    { name: 'commitIndex', value: status === 'crashed' ? '–' : commitIndex },
  ];
  const title = (
    <>
      <svg width="20" height="20" viewBox="-10 -9 20 20" aria-hidden="true">
        <ServerBadge look={role} status={status} term={term} y={3} />
      </svg>
      {common.server(id)} <span>{status === 'up' ? stage.says(stateLabel) : stage[status]}</span>
    </>
  );
  return (
    <Card target={{ type: 'server', id }} label={common.server(id)} title={title} fields={fields}>
      <Button variant="primary" disabled={!write} onClick={write}>
        {app.few.writeHere}
      </Button>
      <MenuButton
        hideArrow
        className="button selection-card__moves"
        label={app.byHand.menu}
        items={() => itemsByHand(store, id, texts)}
      >
        {app.byHand.menu}
      </MenuButton>
    </Card>
  );
}

function MessageCard() {
  const { groups } = useTexts();
  const kit = useAppState(({ session }) => session.trace.kit);
  const { key = 0, message } = useSelectedMessage() ?? {};
  return message === undefined ? null : (
    <Card
      target={{ type: 'message', key }}
      label={groups.message}
      title={message.type}
      fields={kit.fieldsOf(message)}
    />
  );
}

interface CardProps {
  readonly target: StageSelection;
  readonly label: string;
  readonly title: ReactNode;
  readonly fields: readonly MessageField[];
  /** More buttons, after the main commands. */
  readonly children?: ReactNode;
}

/** What's selected: its fields by their names in Figure 2, and what the reader can do to it. */
function Card({ target, label, title, fields, children }: CardProps) {
  const store = useAppStore();
  const texts = useTexts();
  const { few, close } = texts.app;
  const server = target.type === 'server' ? target.id : 0;
  const returnFocus = useCallback(
    (card: HTMLElement) => () => {
      if (!card.querySelector(':focus-visible')) return;
      const mark = document.querySelector<SVGElement>(`.stage [data-server="${server}"] .hit`);
      (mark ?? document.getElementById('stage'))?.focus();
    },
    [server],
  );
  // A notice can have buttons, which need the room that the card takes from the caption.
  useEffect(
    () =>
      store.subscribe(({ view }, before) => {
        if (view.notice !== null && view.notice !== before.view.notice) store.select(null);
      }),
    [store],
  );
  const [main, rest] = COMMANDS[target.type];
  const itemsOf = (ids: readonly UiCommandId[]) => commandMenuItems(ids, uiCommandContextOf(store, target), texts);
  const textOf = (value: MessageField['value']): string => {
    if (typeof value !== 'object') return String(value);
    if ('server' in value) return texts.common.server(value.server);
    if ('term' in value) return `${texts.common.term(value.term)}, #${value.index}`;
    return value.count < 2
      ? `[${value.count ? `#${value.after + 1}` : ''}]`
      : `[#${value.after + 1}–${value.after + value.count}]`;
  };
  return (
    <section ref={returnFocus} className={`selection-card is-${target.type}`} aria-label={label}>
      <div className="selection-card__fields" translate="no">
        <h2>{title}</h2>
        <dl>
          {fields.map(({ name, value }) => (
            <div key={name}>
              <dt>{name.replace('[]', '')}</dt>
              <dd>{textOf(value)}</dd>
            </div>
          ))}
        </dl>
      </div>
      <div className="selection-card__actions">
        {itemsOf(main).map(({ id, label: text, disabled, onSelect }) => (
          <Button
            key={id}
            data-crash={id === 'crash' ? '' : undefined}
            disabled={disabled}
            onClick={onSingleClick(onSelect)}
          >
            {id === 'expireTimer' ? few.timeOut : text}
          </Button>
        ))}
        {children}
        <MenuButton hideArrow className="button button--plain" label={few.more} items={() => itemsOf(rest)}>
          <Icon name="more" size={20} />
        </MenuButton>
        <Button variant="plain" aria-label={close} onClick={() => store.select(null)}>
          <Icon name="close" />
        </Button>
      </div>
    </section>
  );
}
