import { useState } from 'react';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { Button, FileButton, Icon } from '../../ui';
import { openFiles, openPastedText } from '../files/open-file';

/** Opens a run from a file or pasted text. Invalid text stays in the field so that it can be corrected. */
export function OpenRunPanel({ onClose }: { readonly onClose: () => void }) {
  const store = useAppStore();
  const { actions } = useTexts();
  const texts = useTexts(DIALOG_TEXTS).app.open;
  const report = useAppState((state) => state.view.report);
  const [text, setText] = useState('');
  const closeIf = (opened: boolean) => {
    if (opened) onClose();
  };
  return (
    <form
      className="panel-stack"
      onSubmit={(event) => {
        event.preventDefault();
        void openPastedText(store, text).then(closeIf);
      }}
    >
      <p>{texts.intro}</p>
      <FileButton
        variant="primary"
        icon={<Icon name="open" />}
        multiple
        accept=".raft,.json,.jsonl,.ndjson,.log,.txt,.csv,.gz,.tgz,.tar,.zip,application/json,text/plain"
        onFile={(...files) => void openFiles(store, files).then(closeIf)}
      >
        {texts.choose}
      </FileButton>
      {report && (
        <Button
          onClick={() => {
            onClose();
            store.showReport({ ...report, isOpen: true });
          }}
        >
          {texts.report}
        </Button>
      )}
      <Button onClick={() => store.showPanel('traceFormat')}>{actions.traceFormat.label}</Button>
      <label className="field">
        <span className="field__label">{texts.text}</span>
        <textarea
          translate="no"
          className="input address"
          rows={5}
          spellCheck={false}
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
      </label>
      <Button type="submit" disabled={text.trim() === ''}>
        {texts.go}
      </Button>
    </form>
  );
}
