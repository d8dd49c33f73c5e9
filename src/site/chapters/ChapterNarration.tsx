import { Fragment, type ReactNode, useMemo, useRef } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { type ChapterListTexts, useTexts } from '../../i18n';
import type { Chapter } from '../../lessons/chapters';
import { usePageLayout } from '../../player/layout/layout-hooks';
import { PageHeading } from '../../player/layout/PageHeading';
import { type StageSelection, useAppStore, useFrameSelector } from '../../player/store';
import { splitCaption } from '../../player/texts/caption-mentions';
import { DisabledRulesNote } from '../../player/views/DisabledRulesNote';
import { Button, Icon } from '../../ui';
import { useGlossaryTerms } from '../shell/glossary/GlossaryText';
import { ChapterMenu } from './ChapterMenu';

/** The texts for one cue. */
export interface CueTexts {
  readonly caption: string;
  /** What to try here, or null. */
  readonly tryIt: string | null;
  /** The question of the step's prediction, or null. */
  readonly asked: string | null;
  readonly citation: ReactNode;
  /** The address of the question whose page has the details and the sources. */
  readonly details: string | null;
}

interface ChapterNarrationProps {
  readonly chapter: Chapter;
  readonly contents: ChapterListTexts;
  readonly cueTexts: CueTexts;
  /** The address names an unknown step. */
  readonly lost: boolean;
  readonly children: ReactNode;
}

/** The caption with its reference to the paper, the steps, and a link to the sandbox. */
export function ChapterNarration({ chapter, contents, cueTexts, lost, children }: ChapterNarrationProps) {
  const texts = useTexts().pages.story;
  // On phones, the title is in the header.
  const narrow = usePageLayout().form === 'narrow';
  return (
    <section id="narration" className="narration" aria-label={texts.narration} tabIndex={-1}>
      <PageHeading className="unseen">{contents[chapter.id].title}</PageHeading>
      {narrow ? null : <ChapterMenu id={chapter.id} contents={contents} />}
      <div className="narration__said">
        {/* Atomic: consecutive captions may share words, and only the changed ones would be announced. */}
        <div aria-live="polite" aria-atomic="true">
          <p className="narration__caption">
            <Caption text={cueTexts.caption} />
          </p>
          <p className="narration__section">
            {cueTexts.citation}
            {cueTexts.details === null ? null : <a href={cueTexts.details}>{texts.details}</a>}
          </p>
          {cueTexts.asked === null ? null : <p className="unseen">{cueTexts.asked}</p>}
        </div>
        <DisabledRulesNote className="narration__modified" />
      </div>
      {lost ? (
        <p className="narration__lost" role="status">
          {texts.noCue}
        </p>
      ) : null}
      {children}
    </section>
  );
}

interface OfferProps {
  readonly tryIt: string | null;
  /** Null on phones, where this button is next to the steps. */
  readonly onTakeOver: (() => void) | null;
  /** The address of the chapter's challenge, shown at its end, or null. */
  readonly challenge: string | null;
}

/** A suggestion to try, with a link to the sandbox. */
export function TryItSuggestion({ tryIt, onTakeOver, challenge }: OfferProps) {
  const texts = useTexts().pages.story;
  if (tryIt === null && onTakeOver === null && challenge === null) return null;
  return (
    <div className="try">
      {tryIt === null ? null : (
        <div>
          <h2>{texts.tryIt}</h2>
          <p>{tryIt}</p>
        </div>
      )}
      <div className="try__ways">
        {onTakeOver === null ? null : (
          <Button icon={<Icon name="hand" size={18} />} title={texts.takeOverHint} onClick={onTakeOver}>
            {texts.takeOver}
          </Button>
        )}
        {challenge === null ? null : (
          <a className="button" href={challenge} title={texts.challengeHint}>
            {texts.challenge}
          </a>
        )}
      </div>
    </div>
  );
}

/**
 * The caption. Server names are underlined in the colour of their role, and pointing at one highlights it on stage.
 * Entries are underlined as in their logs.
 */
function Caption({ text }: { readonly text: string }) {
  const parts = useMemo(() => splitCaption(text), [text]);
  const marked = useGlossaryTerms(parts.map((part) => (part.type === 'text' ? part.text : '')));
  return parts.map((part, i) => {
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence have no other identity.
    if (part.type === 'text') return <Fragment key={i}>{marked[i]}</Fragment>;
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence have no other identity.
    if (part.type === 'server') return <Named key={i} id={part.id} />;
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence have no other identity.
      <span key={i} className="named named--entry">
        {part.text}
      </span>
    );
  });
}

function Named({ id }: { readonly id: number }) {
  const store = useAppStore();
  const look = useFrameSelector(useMemo(() => (frame: Frame) => lookOf(frame, id), [id]));
  const before = useRef<StageSelection | null>(null);
  return (
    <span
      className={`named named--${look}`}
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

function lookOf({ servers }: Frame, id: number): string {
  const server = servers[id - 1];
  if (server === undefined) return 'follower';
  return server.status === 'up' ? server.role : server.status;
}
