import { useState } from 'react';
import { PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import type { TimelineExportProps } from '../../tools/export/TimelineExport';
import { Button, Icon } from '../../ui';

const TimelineExport = lazyComponent<TimelineExportProps>(
  async (language) =>
    (await Promise.all([import('../../tools/export/TimelineExport'), PLAYBACK_TOOL_TEXTS.load(language)]))[0]
      .TimelineExport,
  () => null,
);

/** Exports the timeline in the same pane. */
export function TimelineExportButton() {
  const store = useAppStore();
  const { open } = useTexts().tables.timeline.export;
  const [timeline, setTimeline] = useState<HTMLElement | null>(null);
  const openBeside = (button: Element) => {
    store.pause();
    setTimeline(button.closest('.time')?.querySelector('.timeline') ?? null);
  };
  return (
    <>
      <Button variant="plain" icon={<Icon name="save" />} onClick={({ currentTarget }) => openBeside(currentTarget)}>
        {open}
      </Button>
      {timeline && <TimelineExport timeline={timeline} onClose={() => setTimeline(null)} />}
    </>
  );
}
