import { useAppStore } from '../../store';
import { Button, Icon, IconButton } from '../../ui';
import { SequenceRows } from './SequenceRows';
import { useSequence } from './useSequence';

/** The sandbox's sequence diagram. */
export function SequencePane({ onExport }: { readonly onExport: () => void }) {
  const store = useAppStore();
  const live = useSequence();
  const { texts, rows } = live.sequence;
  const openExport = () => {
    store.pause();
    onExport();
  };
  return (
    <section className="sequence" aria-label={texts.title}>
      <header>
        <h2>{texts.title}</h2>
        <Button variant="plain" icon={<Icon name="save" />} disabled={rows.length === 0} onClick={openExport}>
          {texts.export.open}
        </Button>
        <IconButton
          label={texts.close}
          tip="end"
          icon={<Icon name="close" />}
          onClick={() => store.showSideView(null)}
        />
      </header>
      <SequenceRows {...live} />
    </section>
  );
}
