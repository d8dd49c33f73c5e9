import {
  type ChallengeStageProps,
  shortServerNotes,
  useChallengeStageProps,
} from '../../../activities/challenge/stage-overlay';
import { useTexts } from '../../../i18n';
import { useAppStore } from '../../../store';
import { DisabledRulesNote } from '../../../views/DisabledRulesNote';
import { LiveStage } from '../../../views/LiveStage';
import { RaftGroupChooser } from '../../../views/raft/RaftGroupChooser';
import { useRaftGroups } from '../../../views/raft/useRaftGroups';

/** The paused cluster, in which the reader may choose a server. */
export function ChallengeStage(props: ChallengeStageProps) {
  const texts = useTexts();
  const { view, ...own } = useChallengeStageProps(props, useAppStore().select);
  return (
    <>
      <RaftGroupChooser groups={useRaftGroups()} />
      <DisabledRulesNote className="embed__fault" />
      <section className="embed__stage" aria-label={texts.app.regions.stage}>
        <LiveStage {...own} view={{ ...view, notes: shortServerNotes(props.situation) ?? view.notes }} />
      </section>
    </>
  );
}
