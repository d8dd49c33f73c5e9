import { useRef, useState } from 'react';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { SegmentedControl, SelectField, useSize } from '../../../ui';
import { type EmbedPane, EmbedViewPane } from './EmbedViewPane';

interface StackOrTabsProps {
  readonly className: string;
  readonly panes: readonly EmbedPane[];
}

/** More panes than this are chosen from a menu instead of buttons. */
const SIDE_BY_SIDE = 3;

/** Stacks the panes if they fit. Otherwise it shows one at a time, with a control to switch between them. */
export function StackOrTabs({ className, panes }: StackOrTabsProps) {
  const { view } = useTexts(EMBED_TEXTS);
  const box = useRef<HTMLDivElement>(null);
  const room = useSize(box)?.height ?? 0;
  const [chosen, choose] = useState(panes[0]?.id ?? '');
  const isFolded = panes.length > 1 && panes.reduce((sum, { height }) => sum + height, 0) > room;
  const open = panes.find(({ id }) => id === chosen) ?? panes[0];
  const choice = {
    label: view,
    value: open.id,
    choices: panes.map(({ id, label }) => ({ value: id, label })),
    onChange: choose,
  };
  return (
    <div ref={box} className={`${className} fold`}>
      {isFolded &&
        (panes.length <= SIDE_BY_SIDE ? <SegmentedControl {...choice} /> : <SelectField quiet {...choice} />)}
      {(isFolded ? [open] : panes).map((pane) => (
        <EmbedViewPane key={pane.id} {...pane} />
      ))}
    </div>
  );
}
