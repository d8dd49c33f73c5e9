import { Fragment, useMemo, useRef } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { useTexts } from '../../i18n';
import type { Step } from '../../steps/step';
import { type StageSelection, useAppStore, useFrameSelector } from '../../store';
import { splitCaption } from '../../store/texts/caption-mentions';
import { DisabledRulesNote } from '../../views/DisabledRulesNote';
import { PaperCitation } from '../../views/why/PaperCitation';
import { useGlossaryTerms } from '../shell/glossary/GlossaryText';

/** The sentence of a step, with its place in the paper. */
export function ChapterNarration({ step: { id, sentence, source, question } }: { readonly step: Step }) {
  const texts = useTexts().pages.story;
  return (
    <div className="narration__said">
      {/* Atomic: consecutive captions may share words, and only the changed ones would be announced. */}
      <div aria-live="polite" aria-atomic="true">
        <p className="narration__caption">
          <span key={id}>
            <Caption text={sentence.text} />
          </span>
        </p>
        {source && (
          <p className="narration__section">
            <PaperCitation section={source.section}>{source.text}</PaperCitation>
            {source.details && <a href={`#question=${source.details}`}>{texts.details}</a>}
          </p>
        )}
        {question && <p className="unseen">{question.sentence?.text}</p>}
      </div>
      <DisabledRulesNote className="narration__modified" />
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
