import { useRef } from 'react';
import { useTexts } from '../../../i18n';
import {
  type ChallengeStageProps,
  RaftGroupChooser,
  shortServerNotes,
  useChallengeStageProps,
  useRaftGroups,
} from '../../../player/challenge/lazy-embed-exports';
import { useTheme } from '../../../player/layout/document-hooks';
import { useAppState, useAppStore } from '../../../player/store';
import { useSize } from '../../../ui';
import { EmbedCluster } from '../views/EmbedCluster';

/** The radius of a server in pixels. Smaller on low stages, and where notes that the answer needs would not fit. */
const RADIUS = 30;
const LOW = 280;
const SLIM = 400;

/** The paused cluster, in which the reader may choose a server. */
export function ChallengeStage(props: ChallengeStageProps) {
  const store = useAppStore();
  const texts = useTexts();
  const states = useRaftGroups();
  const shown = useAppState((state) => state.session.group);
  const box = useRef<HTMLElement>(null);
  const { width = 0, height = 0 } = useSize(box) ?? {};
  const isLow = height < LOW;
  const isTight = props.situation.notes !== undefined && (isLow || width < SLIM);
  const usual = isTight ? RADIUS - 9 : isLow ? RADIUS - 3 : RADIUS;
  // The lecture theme sizes the marks by the room they have.
  const radius = useTheme() === 'projector' ? undefined : usual;
  const own = useChallengeStageProps(props, (target) => store.select(target));
  return (
    <>
      <RaftGroupChooser groups={states} />
      <section ref={box} className="embed__stage" aria-label={texts.app.regions.stage}>
        <EmbedCluster
          {...own}
          notes={shortServerNotes(props.situation) ?? own.notes}
          radius={radius}
          groups={states.length === 0 ? null : { shown, states }}
        />
      </section>
    </>
  );
}
