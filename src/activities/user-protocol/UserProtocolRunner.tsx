import '../code-editor/code-editor.css';
import { useEffect } from 'react';
import { decompressUserCode } from '../../engine/share/compress-text';
import { NOTICE_TEXTS, USER_PROTOCOL_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { navigate } from '../../store/address/url-writer';
import { Button, Dialog, useStoreSelector } from '../../ui';
import { protocolErrorSentence } from '../../user-code/protocols';
import { createUserCodeWorker } from '../code-editor/user-code-worker';
import { allowUserCode, isUserCodeAllowed, userProtocolStore } from './draft-and-consent';
import { runUserProtocolInStore } from './run-protocol-in-store';

/**
 * Executes the current run's user-written protocol on any page. It asks first, unless the reader has already allowed
 * the code or it's their saved draft.
 */
export function UserProtocolRunner() {
  const store = useAppStore();
  const texts = useTexts(USER_PROTOCOL_TEXTS);
  const { dismiss } = useTexts(NOTICE_TEXTS).notices;
  const code = useAppState(({ session }) => session.run.config.code ?? '');
  const running = useStoreSelector(userProtocolStore);
  const { fault } = running;
  const runs = isUserCodeAllowed(code, running);
  useEffect(() => {
    if (!runs) return;
    const thread = createUserCodeWorker();
    const stop = runUserProtocolInStore(store, thread, (found) => {
      store.pause();
      userProtocolStore.setState({ fault: found });
    });
    return () => {
      stop();
      thread.close();
    };
  }, [store, runs]);
  // The editor page shows the consent prompt and errors beside the code, so it needs no dialog.
  if (window.location.hash.startsWith('#write') || (runs && fault === null)) return null;
  const read = () => {
    navigate(`#write=own&code=${code}`);
  };
  return (
    <Dialog title={texts.brings} closeLabel={dismiss} onClose={read}>
      <p>{fault === null ? texts.allow : fault === 'lost' ? texts.lost : protocolErrorSentence(fault, texts.errors)}</p>
      <div className="wrap">
        {fault === null ? (
          <Button variant="primary" onClick={() => allowUserCode(decompressUserCode(code) ?? '')}>
            {texts.run}
          </Button>
        ) : null}
        <Button onClick={read}>{fault === null ? texts.read : texts.edit}</Button>
      </div>
    </Dialog>
  );
}
