/** Makes each site's name on the stage a button, whose menu acts on the whole site. */
import { useState } from 'react';
import { type Action, groupsWithout, groupsWithSiteApart, linksBetween, type Site } from '../engine/sim';
import { directedLinkIndex } from '../engine/sim/cluster-state';
import { crashOrRestartSite } from '../engine/trace/site-actions';
import { useTexts } from '../i18n';
import { boxOfMark } from '../picture/marks/mark-box';
import type { Mark } from '../picture/marks/mark-types';
import { useAppState, useAppStore } from '../store';
import { Menu, type MenuItem, type Rect } from '../ui';

export function useSiteMenus() {
  const sites = useAppState(({ session }) => session.run.config.sites);
  const [open, setOpen] = useState<{ readonly site: Site; readonly anchor: Rect } | null>(null);
  const overlay = (_layout: unknown, _columns: unknown, marks: readonly Mark[]) =>
    sites?.map((site, i) => {
      const name = marks.find(({ key }) => key === `site ${i}`);
      const box = name && boxOfMark(name);
      if (!box) return null;
      const show = (button: Element) => setOpen({ site, anchor: button.getBoundingClientRect() });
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
  return { overlay, menu: sites && open && <SiteMenu {...open} sites={sites} onClose={() => setOpen(null)} /> };
}

interface SiteMenuProps {
  readonly site: Site;
  readonly sites: readonly Site[];
  readonly anchor: Rect;
  readonly onClose: () => void;
}

export function SiteMenu({ site, sites, anchor, onClose }: SiteMenuProps) {
  const store = useAppStore();
  const words = useTexts().stage.sites;
  const frame = store.frame();
  const { groups, cuts, isolated, holds } = frame.network;
  const item = (label: string, actions: readonly Action[]): MenuItem => ({
    type: 'item',
    id: label,
    label,
    onSelect: () => store.actTogether(actions),
  });
  const status = crashOrRestartSite(frame, site);
  const side = groups[site.servers[0] - 1];
  const isApart = side > 0 && groups.every((group, i) => (group === side) === site.servers.includes(i + 1));
  const sides = (isApart ? groupsWithout : groupsWithSiteApart)(groups, site.servers);
  const heals = sides.length === 0 && ![...cuts, ...isolated, ...holds].includes(true);
  const items = [
    item(words[status[0].type](site.name), status),
    item(words[isApart ? 'rejoin' : 'isolate'](site.name), [
      heals ? { type: 'heal' } : { type: 'partition', groups: sides },
    ]),
    ...sites.flatMap((other) => {
      if (other === site) return [];
      const links = linksBetween(site, other);
      const type = links.every(({ from, to }) => cuts[directedLinkIndex(from, to)]) ? 'repair' : 'cut';
      return item(
        words[type](other.name),
        links.map((link) => ({ type, ...link })),
      );
    }),
  ];
  return <Menu label={site.name} titled items={items} anchor={anchor} onClose={onClose} />;
}
