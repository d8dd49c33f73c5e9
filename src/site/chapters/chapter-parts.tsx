/** The components that a chapter adds to `StoryReader`: figures, glossary terms, and sources. */
import { Fragment, useRef, useSyncExternalStore } from 'react';
import { ChapterFigures } from '../../activities/chapter/ChapterFigures';
import type { SideBySideRun } from '../../content/chapters';
import { protocolKitOf } from '../../engine/protocols/kit-registry';
import type { Sentence } from '../../engine/scenario-text';
import { useTexts } from '../../i18n';
import { SentenceText } from '../../steps/SentenceText';
import { type Step, showsStage } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';
import { type StageSelection, useAppStore } from '../../store';
import { type CaptionPart, splitCaption } from '../../store/texts/caption-mentions';
import { LiveStage } from '../../views/LiveStage';
import { useOtherStage } from '../../views/screen-reader/shown-view';
import { PaperCitation } from '../../views/why/PaperCitation';
import { GlossaryText, useGlossaryTerms } from '../shell/glossary/GlossaryText';

/** Whether the step's picture shows roles. In a chapter, readers can't take over until roles have been introduced. */
export const knowsRoles = ({ picture }: Step): boolean => !picture?.without?.includes('roles');

interface ChapterPictureProps {
  readonly player: StepPlayer;
  readonly onOpen: (run: SideBySideRun) => void;
}

export function ChapterPicture({ player, onOpen }: ChapterPictureProps) {
  const step = player.steps[useSyncExternalStore(player.subscribe, player.position).index];
  return showsStage(step) ? <LiveStage player={player} /> : <Figure step={step} onOpen={onOpen} />;
}

function Figure(props: Pick<ChapterPictureProps, 'onOpen'> & { readonly step: Step }) {
  useOtherStage();
  return (
    <div className="tour__figure column">
      <ChapterFigures {...props} />
    </div>
  );
}

interface ChapterWordsProps {
  readonly sentence: Sentence;
  readonly step: Step;
  /** Where to look for terms: in the bold spans, or in the plain text. */
  readonly termsIn?: 'term' | 'text';
}

/**
 * A term in bold opens its definition, and pointing at a server's name highlights that server on the stage. The
 * glossary is Raft's, so no term opens beside another protocol.
 */
export function ChapterWords({ sentence, step, termsIn = 'term' }: ChapterWordsProps) {
  const parts = sentence.spans.flatMap(({ text, bold }): readonly (CaptionPart | { type: 'term'; text: string })[] =>
    bold ? [{ type: 'term', text }] : splitCaption(text),
  );
  const isRaft = showsStage(step) && protocolKitOf(step.run).hasRoles;
  const opening = isRaft && termsIn;
  const marked = useGlossaryTerms(parts.map(({ type, text }) => (type === opening ? text : '')));
  const wordsAt = (i: number) => (parts[i].type === opening ? marked[i] : parts[i].text || null);
  return parts.map((part, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence have no other identity.
    <Fragment key={i}>
      {part.type === 'text' && wordsAt(i)}
      {part.type === 'term' && <strong>{wordsAt(i)}</strong>}
      {part.type === 'server' && <ServerName id={part.id} />}
      {part.type === 'entry' && <span className="named">{part.text}</span>}
    </Fragment>
  ));
}

/** Frozen chapters have no bold, so all of their terms open. */
export const FrozenChapterWords = (props: ChapterWordsProps) => <ChapterWords {...props} termsIn="text" />;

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
