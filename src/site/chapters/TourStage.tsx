import type { ServerId } from '../../engine/cluster-model';
import { frameAt } from '../../engine/trace/frame-at';
import { useTexts } from '../../i18n';
import type { CuePosition } from '../../lessons/chapters';
import { formatSvgPoint } from '../../picture/primitives/svg-paths';
import { partitionGroups, partitionWallsOf } from '../../picture/stage/partition-walls';
import type { StageLayout } from '../../picture/stage/stage-layout';
import type { StageView } from '../../picture/stage/stage-view';
import type { StepPlayer } from '../../player/steps/step-player';
import { traceOfStep } from '../../player/steps/step-stage';
import { useAppStore } from '../../player/store';
import { LiveStage } from '../../player/views/LiveStage';

interface TourStageProps {
  readonly player: StepPlayer;
  readonly words: StageView['words'];
  readonly invites: CuePosition['cue']['invites'];
  /** The reader has drawn another cut than the one that the story goes on with. */
  readonly onMiscut: () => void;
}

const textOf = (groups: readonly (readonly ServerId[])[]) => groups.map(String).sort().join(' ');

/** The stage, on which the reader may do by hand what the next step begins with. */
export function TourStage({ player, words, invites, onMiscut }: TourStageProps) {
  const store = useAppStore();
  const { app } = useTexts();
  const next = player.steps[player.position().index + 1];
  const network = invites === 'cut' ? frameAt(traceOfStep(next), next.time).network : null;
  const guide = (layout: StageLayout) =>
    network &&
    partitionWallsOf(network, layout).rails.map(({ from, to }) => (
      <path key={from.x} className="tour__guide" d={`M${formatSvgPoint(from)}L${formatSvgPoint(to)}`} />
    ));
  return (
    <section className={`tour__stage${invites === 'crash' ? ' is-inviting' : ''}`} aria-label={app.regions.stage}>
      <LiveStage
        player={player}
        view={{ words }}
        selection={null}
        overlay={guide}
        onSelect={
          invites === 'crash'
            ? (target) =>
                target?.type === 'server' && store.frame().servers[target.id - 1].role === 'leader' && player.next()
            : undefined
        }
        onCut={
          network === null
            ? undefined
            : (groups) => (textOf(groups) === textOf(partitionGroups(network)) ? player.next() : onMiscut())
        }
      />
    </section>
  );
}
