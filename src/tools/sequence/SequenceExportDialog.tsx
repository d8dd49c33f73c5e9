import { useEffect, useState } from 'react';
import { useAppState } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import { Button, Dialog } from '../../ui';
import { useSequence } from './useSequence';

const Export = lazyComponent(async () => (await import('../export/SequenceExport')).SequenceExport);

/** Exports the page's run, whether or not the diagram is open. */
export function SequenceExportDialog({ onClose }: { readonly onClose: () => void }) {
  const { sequence, readEarlier } = useSequence();
  const { texts, rows, since } = sequence;
  const trace = useAppState(({ session }) => session.trace);
  const [exported] = useState(trace);
  useEffect(() => {
    if (trace !== exported) onClose();
  }, [trace, exported, onClose]);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Esc should close only the dialog, not what's behind it.
    <div onKeyDown={(event) => event.stopPropagation()}>
      <Dialog title={texts.export.title} closeLabel={texts.close} shape="wide" onClose={onClose}>
        {since > 0 && (
          <Button variant="plain" onClick={readEarlier}>
            {texts.earlier(since)}
          </Button>
        )}
        {rows.length === 0 ? <p>{texts.empty}</p> : <Export key={rows.length} sequence={sequence} />}
      </Dialog>
    </div>
  );
}
