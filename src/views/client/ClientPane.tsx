import { type FormEvent, useCallback, useId, useState } from 'react';
import type { Operation } from '../../engine/cluster-model';
import type { Frame } from '../../engine/trace/frame-types';
import { CLIENT_TEXTS, useTexts } from '../../i18n';
import { unusedNumber, useAppState, useAppStore, useFrameSelector, valuesWrittenIn } from '../../store';
import { plainRead, readByHand, sendByHand } from '../../store/commands/send-by-hand';
import { formatOperation, parseOperation } from '../../store/texts/operation-text';
import { Button, Icon, IconButton, SelectField } from '../../ui';
import { RecentOperations } from './RecentOperations';
import { AUTOMATIC_REQUEST_TARGET, requestTargetOf, useRequestTargets } from './request-targets';
import { useOrderedWrites } from './useOrderedWrites';

const ROWS = 4;

/** The latest operations of the clients. */
export function ClientPane() {
  const texts = useTexts().app;
  const words = useTexts(CLIENT_TEXTS);
  const store = useAppStore();
  const hasClients = useFrameSelector(useCallback((frame: Frame) => frame.clients.length > 0, []));
  return (
    <section className="client" aria-label={texts.regions.client}>
      <div className="client__head row apart">
        <h2>{texts.client.title}</h2>
        {hasClients ? (
          <IconButton
            label={words.more}
            tip="end"
            aria-haspopup="dialog"
            icon={<Icon name="more" />}
            onClick={() => store.showPanel('write')}
          />
        ) : null}
      </div>
      {hasClients ? <RecentOperations count={ROWS} /> : <p className="quiet">{words.noClients}</p>}
    </section>
  );
}

/** Shuffled, so that example values look random. */
const DIGITS = [...'8359271460'];

/** What an empty field sends: a value that this run has not seen yet. It is a word if earlier values were words. */
function useExample(held: readonly Operation[]): string {
  const { suggestions } = useTexts().pages.hero;
  const { placeholder } = useTexts(CLIENT_TEXTS);
  const sent = valuesWrittenIn(useAppState(({ session }) => session.trace.run));
  const said = [...sent, ...held.flatMap((one) => (one.type === 'put' ? one.value : []))];
  const isInWords = said.some((value) => /^\p{L}{2,}$/u.test(value));
  const word = isInWords ? suggestions.find((one) => !said.includes(one)) : undefined;
  return word ?? placeholder.replace(/\d/, DIGITS.find((digit) => !said.includes(digit)) ?? unusedNumber(said, 10));
}

/** The server to ask. A click on a leader chooses it, too, so that one can write to each of two. */
function useTarget(choices: number) {
  const selected = useAppState(({ view: { selection } }) => (selection?.type === 'server' ? selection.id : 0));
  const leads = useFrameSelector(
    useCallback(
      ({ servers }: Frame) => servers[selected - 1]?.role === 'leader' && servers[selected - 1].status !== 'crashed',
      [selected],
    ),
  );
  const [chosen, setChosen] = useState({ value: AUTOMATIC_REQUEST_TARGET, selected: 0 });
  const choose = (value: string) => setChosen({ value, selected });
  if (leads && chosen.selected !== selected) return [String(selected), choose] as const;
  // The next cluster may have fewer servers.
  return [Number(chosen.value) < choices ? chosen.value : AUTOMATIC_REQUEST_TARGET, choose] as const;
}

/** A text field for one operation, to a chosen server or the leader. */
export function OperationInput() {
  const store = useAppStore();
  const texts = useTexts(CLIENT_TEXTS);
  const { operations } = useAppState(({ session }) => session.trace.kit);
  const id = useId();
  const targets = useRequestTargets();
  const [held, sendInOrder] = useOrderedWrites();
  const example = useExample(held);
  const [target, setTarget] = useTarget(targets.length);
  const [text, setText] = useState('');
  const [faulty, setFaulty] = useState(false);
  const send = (event: FormEvent) => {
    event.preventDefault();
    const operation = parseOperation(text.trim() === '' ? example : text);
    const isKnown = operation !== null && operations.includes(operation.type);
    setFaulty(!isKnown);
    if (!isKnown) return;
    const isPlainRead = operation.type === 'get' && !/log\s*$/i.test(text);
    const meant = isPlainRead ? plainRead(store, operation.key) : operation;
    const chosen = requestTargetOf(target);
    if (chosen === null ? sendInOrder(meant) : sendByHand(store, meant, chosen)) setText('');
  };
  const read = () => {
    setFaulty(false);
    const chosen = requestTargetOf(target);
    // A follower would only send the client on to the leader.
    const isFollower = chosen !== null && store.frame().servers[chosen - 1].role !== 'leader';
    readByHand(store, chosen, isFollower && operations.includes('read'));
  };
  return (
    <form className="composer" onSubmit={send} autoComplete="off">
      <SelectField quiet label={texts.target} value={target} choices={targets} onChange={setTarget} />
      <input
        className="input"
        aria-label={texts.operation}
        aria-invalid={faulty}
        aria-describedby={`${id}-fault`}
        placeholder={example}
        spellCheck={false}
        value={text}
        onChange={(event) => {
          setText(event.target.value);
          setFaulty(false);
        }}
      />
      {operations.includes('get') && (
        <Button type="button" variant="plain" onClick={read}>
          {texts.read}
        </Button>
      )}
      <Button type="submit" variant="primary">
        {texts.send}
      </Button>
      <p id={`${id}-fault`} className="field__fault composer__fault" aria-live="polite">
        {faulty ? texts.badOperation(operations.length === 1) : ''}
      </p>
      <p className="quiet composer__fault" role="status">
        {held.length === 0 || faulty ? '' : texts.held(held.map(formatOperation))}
      </p>
    </form>
  );
}
