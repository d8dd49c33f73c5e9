import { useRef, useSyncExternalStore } from 'react';
import type { Frame } from '../engine/trace/frame-types';
import { minorityPartition } from '../engine/trace/minority-partition';
import { leaderOrCandidate } from '../engine/trace/reach';
import { crashOrRestartSite } from '../engine/trace/site-actions';
import type { ScenarioFigureTexts } from '../i18n/figure-texts';
import { clusterActionsAt } from '../steps/cluster-actions';
import { type HeldSentence, holdSentence } from '../steps/narration/hold-sentence';
import { announceRef } from '../ui/announcer';
import { Button } from './Button';
import type { FigurePlayer } from './figure-player';
import { nextWrite } from './live-cluster';
import { narrate } from './live-narration';

interface LiveControlsProps {
  readonly player: FigurePlayer;
  readonly texts: ScenarioFigureTexts;
}

/** The narration and the buttons of `figure live`. */
export function LiveControls({ player, texts }: LiveControlsProps) {
  // Render once per transition, since the controls don't change in between.
  const transitions = () => player.frame().transitions;
  useSyncExternalStore(player.subscribe, transitions, transitions);
  useSyncExternalStore(player.subscribe, player.isOverBudget, player.isOverBudget);
  const frame = player.frame();
  const { isLooping: isRunning } = player.state();
  const { hasOneLeader, writeTargets, crashed, canHeal } = clusterActionsAt(frame);
  const toCrash = leaderOrCandidate(frame);
  const nameOf = (id: number) => frame.servers[id - 1].name;
  const { actions } = texts;
  const { sites } = player.picture().trace.run.config;
  return (
    <div className="live">
      <Narration player={player} texts={texts} frame={frame} />
      <div className="live__actions">
        <div className="live__pair">
          {writeTargets.map((target, i) => (
            <Button
              // biome-ignore lint/suspicious/noArrayIndexKey: the first button keeps the focus when a second one appears.
              key={i}
              onClick={() => player.perform(nextWrite(player.picture().trace, player.frame(), target, texts.words))}
            >
              {target === null ? actions.write : actions.writeTo(nameOf(target))}
            </Button>
          ))}
        </div>
        <div className="live__pair">
          <Button isOff={crashed.includes(toCrash)} onClick={() => player.perform({ type: 'crash', server: toCrash })}>
            {hasOneLeader ? actions.crashLeader : actions.crash(nameOf(toCrash))}
          </Button>
          <Button onClick={() => player.perform(canHeal ? { type: 'heal' } : minorityPartition(frame))}>
            {canHeal ? actions.heal : actions.partition}
          </Button>
        </div>
      </div>
      {sites && (
        <div className="live__actions">
          <div className="live__pair">
            {sites.map((site) => {
              const change = crashOrRestartSite(frame, site);
              return (
                <Button key={site.name} onClick={() => player.perform(...change)}>
                  {texts.stage.sites[change[0].type](site.name)}
                </Button>
              );
            })}
          </div>
        </div>
      )}
      <div className="live__playback">
        <Button isOff={crashed.length === 0} onClick={() => player.perform({ type: 'restart', server: crashed[0] })}>
          {crashed.length === 0 ? texts.restartAny : actions.restart(nameOf(crashed[0]))}
        </Button>
        <Button onClick={() => player.setLooping(!isRunning)}>{isRunning ? texts.pause : texts.play}</Button>
        <Button onClick={() => player.reset()}>{texts.startOver}</Button>
      </div>
    </div>
  );
}

function Narration({ player, texts, frame }: LiveControlsProps & { readonly frame: Frame }) {
  const { isLooping: isRunning, step } = player.state();
  const picture = player.picture();
  const held = useRef<HeldSentence | null>(null);
  const present = narrate(picture, frame, texts, picture.reducedMotion);
  held.current = holdSentence(isRunning ? held.current : null, present, picture.trace, frame, performance.now());
  // Don't interrupt a screen reader with announcements until the user has interacted with the cluster.
  const hasActed = step !== player.steps[0];
  return (
    <p className="live__narration" part="caption" ref={hasActed ? announceRef : undefined}>
      {player.isOverBudget() ? texts.overBudget : held.current.told?.says}
    </p>
  );
}
