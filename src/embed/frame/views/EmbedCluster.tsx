import { type ComponentProps, useEffect, useState } from 'react';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { Stage } from '../../../picture/stage/Stage';
import { useReducedMotion, useTheme } from '../../../player/layout/document-hooks';
import { lazyComponent } from '../../../player/loading/lazy-component';
import { useAppState, useAppStore, useLatestViolation } from '../../../player/store';
import type { StageContextMenuState } from '../../../player/views/StageContextMenu';
import { useEmbedModel, useEmbedState } from '../embed-context';
import type { EmbedContextMenuProps } from './EmbedContextMenu';
import { EmbedErrorBoundary } from './EmbedErrorBoundary';

const EmbedContextMenu = lazyComponent<EmbedContextMenuProps>(
  async () => (await import('./EmbedContextMenu')).EmbedContextMenu,
  ({ children }) => children,
);

/** The radius of a server in an embed of the usual width, in pixels. */
const RADIUS = 30;

type StageProps = ComponentProps<typeof Stage>;

/**
 * The animated cluster. The props override those of the stage, for challenges. It is drawn without a worker, because a
 * page may hold many embeds.
 */
export function EmbedCluster(props: Partial<StageProps>) {
  const store = useAppStore();
  const texts = useTexts();
  const selection = useAppState((state) => state.view.selection);
  const playing = useAppState((state) => state.playback.playing);
  const rate = useAppState((state) => state.playback.rate);
  const reducedMotion = useReducedMotion();
  const broken = useLatestViolation();
  // The lecture theme sizes the marks by the room they have.
  const radius = useTheme() === 'projector' ? undefined : RADIUS;
  return (
    <Stage
      source={store.frames}
      texts={texts.stage}
      radius={radius}
      brief
      selection={selection}
      onSelect={(target) => store.select(target)}
      broken={broken}
      rate={rate}
      paused={!playing}
      reducedMotion={reducedMotion}
      {...props}
    />
  );
}

/** The cluster with the actions that the reader is allowed. */
export function InteractiveEmbedCluster() {
  const store = useAppStore();
  const model = useEmbedModel();
  const texts = useTexts();
  const words = useTexts(EMBED_TEXTS);
  const { options, resting } = useEmbedState((state) => state);
  const [menu, setMenu] = useState<StageContextMenuState | null>(null);
  // Preloads the menu, so that it opens without delay.
  useEffect(() => void EmbedContextMenu.load(texts.language).catch(() => undefined), [texts.language]);
  const onMenu: StageProps['onMenu'] = (target, anchor) => {
    store.select(target);
    if (options.allow.length > 0) setMenu({ target, anchor });
  };
  return (
    <>
      <section className="embed__stage" aria-label={texts.app.regions.stage}>
        <EmbedCluster
          onSelect={(target) => {
            if (resting || (options.controls === 'none' && target === null)) model.toggle();
            store.select(target);
          }}
          onMenu={onMenu}
        />
        {resting ? (
          <button type="button" className="embed__rest" onClick={() => model.play()}>
            {words.stopped}
          </button>
        ) : null}
      </section>
      {/* The stage would clip it. */}
      {menu === null ? null : (
        <EmbedErrorBoundary>
          <EmbedContextMenu state={menu} onClose={() => setMenu(null)} />
        </EmbedErrorBoundary>
      )}
    </>
  );
}
