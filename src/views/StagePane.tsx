import './stage-pane.css';
import { useEffect, useMemo, useState } from 'react';
import { useTexts } from '../i18n';
import type { StageView } from '../picture/stage/stage-view';
import { useAppStore } from '../store';
import { mentionsInCaption } from '../store/texts/caption-mentions';
import type { Rect } from '../ui';
import { LiveStage, type LiveStageProps } from './LiveStage';
import { usePageLayout } from './layout/layout-hooks';
import { NetworkSign } from './NetworkSign';
import { RaftGroupChooser } from './raft/RaftGroupChooser';
import { useRaftGroups } from './raft/useRaftGroups';
import { StageMenu, type StageMenuProps, type StageMenuState } from './StageMenu';
import { CurrentViolationBadge } from './safety/CurrentViolationBadge';
import { useCurrentClimaxTexts } from './useCurrentClimaxTexts';

const COMMANDS: StageMenuProps['commands'] = {
  server: [
    'crash',
    'freeze',
    'expireTimer',
    'isolate',
    'refuse',
    'readHere',
    'membership',
    'compact',
    'wipe',
    'inspector',
  ],
  message: ['drop', 'duplicate', 'deliver', 'inspector'],
};

export interface StagePaneProps extends Pick<LiveStageProps, 'onPoint'> {
  readonly view: Partial<StageView>;
  /** False where the words below the stage tell of a broken guarantee. */
  readonly hasViolationBadge?: boolean;
}

/** The stage of a cluster that the reader can act on. */
export function StagePane({ onPoint, view, hasViolationBadge = true }: StagePaneProps) {
  const store = useAppStore();
  const texts = useTexts();
  const states = useRaftGroups();
  const climax = useCurrentClimaxTexts();
  const named = useMemo(() => (climax?.sees == null ? undefined : mentionsInCaption(climax.sees)), [climax]);
  const [menu, setMenu] = useState<StageMenuState | null>(null);
  const placeBy = usePageLayout().form === 'narrow' ? atFoot : beside;
  useSelectionEndsWithAction();
  const point: LiveStageProps['onPoint'] = (mark, pressed) => {
    onPoint?.(mark, pressed);
    const target = store.getState().view.selection;
    if (pressed && target) setMenu({ target, anchor: placeBy(pressed), isPassive: true });
  };
  const openMenu: LiveStageProps['onMenu'] = (target, anchor) => {
    store.pick(target);
    setMenu({ target, anchor: placeBy(anchor) });
  };
  return (
    <section id="stage" className="stage-pane" aria-label={texts.app.regions.stage} tabIndex={-1}>
      <RaftGroupChooser groups={states} />
      <NetworkSign />
      <div className="stage-pane__picture">
        {hasViolationBadge && <CurrentViolationBadge />}
        <LiveStage
          view={{ subject: named, ...view }}
          onSelect={store.pick}
          onMenu={openMenu}
          onDragCut={(groups) => store.act({ type: 'partition', groups })}
          onPoint={onPoint && point}
        />
      </div>
      {menu && <StageMenu state={menu} commands={COMMANDS} onClose={() => setMenu(null)} />}
    </section>
  );
}

/** About the size of a server's menu, in pixels. */
const MENU = { width: 240, height: 350 };

const atFoot = (): Rect => ({ left: 0, top: window.innerHeight, width: 0, height: 0 });

/** Beside a mark, and no lower than it, to stay clear of the sentence. */
function beside({ left, top, width, height }: Rect): Rect {
  const isLeft = left + width + MENU.width > window.innerWidth;
  const x = isLeft ? left - MENU.width : left + width + 8;
  return { left: x, top: Math.max(48, top + height - MENU.height), width: 0, height: 0 };
}

/** An open panel keeps the selection that it is about. So do the number keys, which are followed by more keys. */
function useSelectionEndsWithAction(): void {
  const store = useAppStore();
  useEffect(
    () =>
      store.subscribe(({ session, view: { selection, panel } }, before) => {
        const hasActed = session.run.actions.at(-1) !== before.session.run.actions.at(-1);
        if (hasActed && panel === null && selection?.type === 'server' && !selection.isByKey) store.select(null);
      }),
    [store],
  );
}
