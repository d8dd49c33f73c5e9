import { useRef, useState } from 'react';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { SegmentedControl, useSize } from '../../../ui';
import { type EmbedPane, EmbedViewPane } from './EmbedViewPane';

export interface StackOrTabsProps {
  readonly className: string;
  readonly panes: readonly EmbedPane[];
}

/** More panes than this are chosen from a menu instead of buttons. */
const SIDE_BY_SIDE = 3;

/** Stacks the panes if they fit. Otherwise it shows one at a time, with a control to switch between them. */
export function StackOrTabs({ className, panes }: StackOrTabsProps) {
  const box = useRef<HTMLDivElement>(null);
  const room = useSize(box)?.height ?? 0;
  const [chosen, choose] = useState(panes[0]?.id ?? '');
  const isFolded = panes.length > 1 && panes.reduce((sum, { height }) => sum + height, 0) > room;
  const open = panes.find(({ id }) => id === chosen) ?? panes[0];
  return (
    <div ref={box} className={`${className} fold`}>
      {isFolded ? <Chooser panes={panes} value={open.id} onChange={choose} /> : null}
      {(isFolded ? [open] : panes).map((pane) => (
        <EmbedViewPane key={pane.id} {...pane} />
      ))}
    </div>
  );
}

interface ChooserProps {
  readonly panes: readonly EmbedPane[];
  readonly value: string;
  readonly onChange: (id: string) => void;
}

function Chooser({ panes, value, onChange }: ChooserProps) {
  const texts = useTexts(EMBED_TEXTS);
  const choices = panes.map(({ id, label }) => ({ value: id, label }));
  if (panes.length <= SIDE_BY_SIDE) {
    return <SegmentedControl label={texts.view} value={value} choices={choices} onChange={onChange} />;
  }
  return (
    <select
      className="fold__choice input"
      aria-label={texts.view}
      value={value}
      onChange={(event) => onChange(event.target.value)}
    >
      {choices.map((choice) => (
        <option key={choice.value} value={choice.value}>
          {choice.label}
        </option>
      ))}
    </select>
  );
}
