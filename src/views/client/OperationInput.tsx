import { type FormEvent, useId, useState } from 'react';
import { CLIENT_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { plainRead, readByHand, sendByHand } from '../../store/commands/send-by-hand';
import { parseOperation } from '../../store/texts/operation-text';
import { Button, SelectField } from '../../ui';
import { useExample } from './example-write';
import { AUTOMATIC_REQUEST_TARGET, requestTargetOf, useRequestTargets } from './request-targets';

/** A form for sending one operation, either to a chosen server or to the automatic target. */
export function OperationInput() {
  const store = useAppStore();
  const texts = useTexts(CLIENT_TEXTS);
  const { operations } = useAppState(({ session }) => session.trace.kit);
  const id = useId();
  const targets = useRequestTargets();
  const example = useExample();
  const [chosen, setTarget] = useState(AUTOMATIC_REQUEST_TARGET);
  // The chosen server may not exist anymore, if the reader has switched to a smaller cluster.
  const target = Number(chosen) < targets.length ? chosen : AUTOMATIC_REQUEST_TARGET;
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
    if (sendByHand(store, meant, requestTargetOf(target))) setText('');
  };
  const read = () => {
    setFaulty(false);
    const server = requestTargetOf(target);
    // A follower would redirect a normal read to the leader, so ask it for a stale read of its own data instead.
    const isFollower = server !== null && store.frame().servers[server - 1].role !== 'leader';
    readByHand(store, server, isFollower && operations.includes('read'));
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
    </form>
  );
}
