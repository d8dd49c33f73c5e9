/** The buttons on the sites' names, and their menu. Only a cluster with sites loads these. */
import './site-menus.css';
import type { Site } from '../engine/sim';
import { useTexts } from '../i18n';
import { boxOfMark } from '../picture/marks/mark-box';
import type { Mark } from '../picture/marks/mark-types';
import { siteMovesAt, wordsOfMove } from '../steps/cluster-actions';
import { type UiCommandId, useAppStore } from '../store';
import { commandOfMove, makeMove } from '../store/commands/cluster-moves';
import { Menu, menuItem, type Rect } from '../ui';

export interface OpenSite {
  /** The site's position in the list. */
  readonly site: number;
  readonly anchor: Rect;
}

export interface SiteButtonsProps {
  readonly sites: readonly Site[];
  readonly marks: readonly Mark[];
  readonly onOpen: (open: OpenSite) => void;
}

export function SiteButtons({ sites, marks, onOpen }: SiteButtonsProps) {
  return sites.map((site, i) => {
    const name = marks.find(({ key }) => key === `site ${i}`);
    const box = name && boxOfMark(name);
    if (!box) return null;
    const show = (button: Element) => onOpen({ site: i, anchor: button.getBoundingClientRect() });
    return (
      <g key={site.name} className="site-button" transform={`translate(${box.x} ${box.y + box.height / 2})`}>
        <path d={`M${box.width * 1.06 + 4} -2l4 4l4 -4`} opacity={name.opacity} />
        {/* biome-ignore lint/a11y/useSemanticElements: there is no button element in SVG. */}
        <rect
          x={-8}
          y={-15}
          width={box.width + 28}
          height={30}
          rx={8}
          role="button"
          tabIndex={0}
          aria-haspopup="menu"
          aria-label={site.name}
          onPointerDown={(event) => event.stopPropagation()}
          onClick={(event) => {
            event.stopPropagation();
            show(event.currentTarget);
          }}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' && event.key !== ' ') return;
            event.preventDefault();
            event.stopPropagation();
            show(event.currentTarget);
          }}
        />
      </g>
    );
  });
}

export interface SiteMenuProps extends OpenSite {
  readonly sites: readonly Site[];
  readonly allows: (id: UiCommandId) => boolean;
  readonly onClose: () => void;
}

export function SiteMenu({ site, sites, anchor, allows, onClose }: SiteMenuProps) {
  const store = useAppStore();
  const texts = useTexts().stage.moves;
  const { trace } = store.getState().session;
  const items = siteMovesAt(trace, store.frame(), site)
    .filter((move) => allows(commandOfMove(move)))
    .map((move) =>
      menuItem(wordsOfMove(move, texts).label, () => makeMove(store, move), { disabled: move.refusal !== undefined }),
    );
  return <Menu label={sites[site].name} titled items={items} anchor={anchor} onClose={onClose} />;
}
