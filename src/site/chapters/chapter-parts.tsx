/** The components that a chapter adds to `StoryReader`: figures, glossary terms, sources, and things to try. */
import { Fragment, useMemo, useRef, useSyncExternalStore } from 'react';
import { ChapterFigures } from '../../activities/chapter/ChapterFigures';
import type { SideBySideRun } from '../../content/chapters';
import type { Sentence } from '../../engine/scenario-text';
import { useTexts } from '../../i18n';
import { SentenceText } from '../../steps/SentenceText';
import { type Step, showsStage } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';
import { type StageSelection, useAppStore } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import { splitCaption } from '../../store/texts/caption-mentions';
import { LiveStage } from '../../views/LiveStage';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { RaftGroupChooser } from '../../views/raft/RaftGroupChooser';
import { useRaftGroups } from '../../views/raft/useRaftGroups';
import { PaperCitation } from '../../views/why/PaperCitation';
import { GlossaryText, useGlossaryTerms } from '../shell/glossary/GlossaryText';

const ClientWaitLanes = lazyComponent(
  async () => (await import('./ClientWaitLanes')).ClientWaitLanes,
  ({ children }) => <div style={{ height: 78 }}>{children}</div>,
);

/** Whether the step's picture shows roles. In a chapter, readers can't take over until roles have been introduced. */
export const knowsRoles = ({ picture }: Step): boolean => !picture?.without?.includes('roles');

interface ChapterPictureProps {
  readonly player: StepPlayer;
  readonly onOpen: (run: SideBySideRun) => void;
}

export function ChapterPicture({ player, onOpen }: ChapterPictureProps) {
  const groups = useRaftGroups();
  const { form, height } = usePageLayout();
  const step = player.steps[useSyncExternalStore(player.subscribe, player.position).index];
  if (showsStage(step)) {
    if (groups.length === 0) return <LiveStage player={player} />;
    return (
      <div className="tour__figure has-groups">
        <RaftGroupChooser groups={groups} />
        <LiveStage player={player} />
      </div>
    );
  }
  const steps = player.steps.filter(({ run }) => run === step.run);
  const [{ together, time }] = steps;
  return (
    <div className="tour__figure">
      <ChapterFigures step={step} onOpen={onOpen} />
      {together !== undefined && form !== 'narrow' && height >= LANES_HEIGHT && (
        <ClientWaitLanes
          runs={together.runs}
          from={Math.min(together.from ?? time, time)}
          to={steps[steps.length - 1].time}
        />
      )}
    </div>
  );
}

/** The minimum window height for showing the clients' lanes. Shorter windows need the room for the clusters. */
const LANES_HEIGHT = 700;

/** A glossary term opens its definition, and pointing at a server's name highlights that server on the stage. */
export function ChapterWords({ sentence: { text } }: { readonly sentence: Sentence }) {
  const parts = useMemo(() => splitCaption(text), [text]);
  const marked = useGlossaryTerms(parts.map((part) => (part.type === 'text' ? part.text : '')));
  return parts.map((part, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence have no other identity.
    <Fragment key={i}>
      {part.type === 'text' && marked[i]}
      {part.type === 'server' && <ServerName id={part.id} />}
      {part.type === 'entry' && <span className="named">{part.text}</span>}
    </Fragment>
  ));
}

/** In a tour, only the terms in bold open their definition. */
export const TourWords = ({ sentence }: { readonly sentence: Sentence }) => (
  <SentenceText sentence={sentence} target="_blank" Term={GlossaryText} />
);

function ServerName({ id }: { readonly id: number }) {
  const store = useAppStore();
  const before = useRef<StageSelection | null>(null);
  return (
    <span
      className="named"
      onPointerEnter={() => {
        before.current = store.getState().view.selection;
        store.select({ type: 'server', id });
      }}
      onPointerLeave={() => store.select(before.current)}
    >
      {`S${id}`}
    </span>
  );
}

/** Suggests something to try after the reader takes over the cluster in the sandbox. */
export function ChapterTask({ step }: { readonly step: Step }) {
  const texts = useTexts().pages.story;
  if (!knowsRoles(step) || step.tryIt === undefined) return null;
  return (
    <p className="try">
      <strong>{texts.tryIt}</strong> {step.tryIt}
    </p>
  );
}

/** Cites the source that a step is based on, such as a section of the Raft paper. */
export function StepSource({ source }: Required<Pick<Step, 'source'>>) {
  const texts = useTexts().pages.story;
  return (
    <p className="tour__source">
      <PaperCitation section={source.section}>{source.text}</PaperCitation>
      {source.details && <a href={`#question=${source.details}`}>{texts.details}</a>}
    </p>
  );
}
