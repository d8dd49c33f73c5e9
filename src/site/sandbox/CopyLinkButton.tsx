import { useState } from 'react';
import { useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { shareableUrl } from '../../store/address/url-writer';
import { useIsViewingRecording } from '../../store/commands/command-hooks';
import { leavesOutBranch } from '../../store/comparison-actions';
import { Button } from '../../ui';

/** Copies a link to this run at the current time. */
export function CopyLinkButton() {
  const store = useAppStore();
  const texts = useTexts().app.header;
  const recorded = useIsViewingRecording();
  const [state, setState] = useState<'idle' | 'copied' | 'failed'>('idle');
  const copy = () => {
    const write = async (link: string) => {
      await navigator.clipboard.writeText(shareableUrl(link));
      return leavesOutBranch(store.getState(), link);
    };
    store
      .link()
      .then(write)
      .then(
        (isPartial) => (isPartial ? store.showPanel('share') : setState('copied')),
        () => {
          setState('failed');
          store.showPanel('share');
        },
      );
  };
  const settle = () => setState('idle');
  return (
    <>
      <Button
        variant="plain"
        className="sandbox__copy"
        disabled={recorded}
        onClick={copy}
        onBlur={settle}
        onPointerLeave={settle}
      >
        {state === 'copied' ? texts.copied : texts.copy}
      </Button>
      <span className="unseen" role="status">
        {state === 'copied' ? texts.copied : state === 'failed' ? texts.copyFailed : ''}
      </span>
    </>
  );
}
