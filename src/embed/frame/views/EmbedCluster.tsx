import { useRef, useState } from 'react';
import { hiddenAfterTakeOver } from '../../../activities/reader/take-over';
import type { AnyRun, Run } from '../../../engine/sim';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import type { StageView } from '../../../picture/stage/stage-view';
import type { Step, StepPicture } from '../../../steps/step';
import { pictureOfRun } from '../../../steps/step-stage';
import { type UiCommandId, useAppState, useAppStore } from '../../../store';
import { lazyComponent } from '../../../store/loading/lazy-component';
import { useSize } from '../../../ui/useSize';
import { ByHand } from '../../../views/by-hand/ByHand';
import { LiveStage, type LiveStageProps } from '../../../views/LiveStage';
import type { StageMenuState } from '../../../views/StageMenu';
import { useSiteMenus } from '../../../views/useSiteMenus';
import { isUnnamedCluster } from '../content/load-content';
import { useEmbedModel, useEmbedState } from '../embed-context';
import { isCommandPermitted } from '../permissions';
import { EmbedErrorBoundary } from './EmbedErrorBoundary';
import { leastHeightOfRows } from './view-layout';

const EmbedContextMenu = lazyComponent(async () => (await import('./EmbedContextMenu')).EmbedContextMenu);

function hasEntriesToShow(run: AnyRun): boolean {
  const { config, actions } = run as Run;
  const hasClient =
    config.clients.interval > 0 ||
    actions.some(({ action }) => ['clientRequest', 'submit', 'setClients'].includes(action.type));
  return hasClient || config.initial != null;
}

/**
 * The stage's view settings, with or without the logs as the embed's options say. If there are steps, it returns a
 * function that gives the settings for a step.
 *
 * @param height the stage's height in pixels
 */
export function useEmbedView(height = Infinity): LiveStageProps['view'] {
  const hasLogs = useEmbedState(({ options, content }) => options.views.includes('log') || content.challenge !== null);
  const run = useAppState(({ session }) => session.run);
  const isUntouched = useEmbedModel().isUntouched();
  const player = useEmbedState((state) => state.player);
  // A new cluster begins with an election, which a ring shows best.
  const isFreePlay = useEmbedState(({ options, content }) => isUnnamedCluster(options, content));
  // Use the ring for a run that has only elections, because rows of logs would be almost empty. Sites' names would
  // squeeze a ring on a phone.
  const hasSites = run.config.sites !== undefined;
  const isElection = useEmbedState(({ content }) => !player && content.run !== null && !hasEntriesToShow(content.run));
  const isShort = height < leastHeightOfRows(run.config.servers, hasSites);
  const isRing = isFreePlay || (isElection && (isShort || !hasSites));
  const usual: StepPicture = isRing ? { arrangement: 'ring', expectsClient: isFreePlay } : pictureOfRun(run);
  const viewAt = (step?: Step): Partial<StageView> => {
    const picture = step?.picture ?? usual;
    const without =
      step && (picture.words || picture.hidesIdleParts) && !isUntouched
        ? hiddenAfterTakeOver(step, run)
        : (picture.without ?? []).filter((part) => picture.isChosen || (part !== 'logs' && part !== 'values'));
    const shown = hasLogs
      ? { ...(isRing && usual), without }
      : { arrangement: 'ring', without: [...without, 'logs', 'values'] };
    return {
      ...(shown as Partial<StageView>),
      // Short rows need the room of the verdicts, or their servers would overlap.
      ...(isShort && hasLogs && !isRing && !step?.picture && { look: 'narrated' }),
      ...(!isUntouched && { subject: undefined, focus: null, words: undefined }),
    };
  };
  return player === null ? viewAt() : viewAt;
}

/** The cluster view, with the actions that the reader is allowed to take. */
export function InteractiveEmbedCluster() {
  const store = useAppStore();
  const model = useEmbedModel();
  const texts = useTexts();
  const words = useTexts(EMBED_TEXTS);
  const { options, resting, player } = useEmbedState((state) => state);
  const stage = useRef<HTMLElement>(null);
  const view = useEmbedView(useSize(stage)?.height);
  const allows = (id: UiCommandId) => isCommandPermitted(id, options.allow);
  const sites = useSiteMenus(allows);
  const [menu, setMenu] = useState<StageMenuState | null>(null);
  const onMenu: LiveStageProps['onMenu'] = (target, anchor) => {
    store.pick(target);
    if (options.allow.length > 0) setMenu({ target, anchor });
  };
  return (
    <>
      <section ref={stage} className="embed__stage" aria-label={texts.app.regions.stage}>
        <LiveStage
          player={player}
          view={view}
          onSelect={(target) => {
            if (resting || (options.controls === 'none' && target === null)) model.toggle();
            store.pick(target);
          }}
          onMenu={onMenu}
          overlay={(layout, columns, marks) => (
            <>
              <ByHand layout={layout} columns={columns} marks={marks} allows={allows} />
              {sites.overlay(layout, columns, marks)}
            </>
          )}
        />
        {resting ? (
          <button type="button" className="embed__rest" onClick={() => model.play()}>
            {words.stopped}
          </button>
        ) : null}
      </section>
      {/* The menu is outside the stage, which would clip it. */}
      {sites.menu}
      {menu === null ? null : (
        <EmbedErrorBoundary>
          <EmbedContextMenu state={menu} onClose={() => setMenu(null)} />
        </EmbedErrorBoundary>
      )}
    </>
  );
}
