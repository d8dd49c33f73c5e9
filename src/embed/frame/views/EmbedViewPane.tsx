import type { ReactNode } from 'react';

export interface EmbedPane {
  readonly id: string;
  readonly label: string;
  /** The minimum height at which the pane is useful, in pixels. */
  readonly height: number;
  /** The minimum height at which the pane can be drawn at all, in pixels. */
  readonly least?: number;
  readonly node: ReactNode;
}

/** The panes that are already ARIA landmarks. */
const REGIONS = ['log', 'cluster', 'inspector'];

export function EmbedViewPane({ id, label, node, least }: EmbedPane) {
  const name = REGIONS.includes(id) ? undefined : label;
  return (
    <section className={`embed__view embed__view--${id}`} aria-label={name} style={{ minHeight: least }}>
      {node}
    </section>
  );
}
