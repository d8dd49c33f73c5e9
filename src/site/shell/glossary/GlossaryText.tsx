import './terms.css';
import { type ReactNode, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { GLOSSARY_TERMS } from '../../../content/faq/glossary';
import { useLocalizedResource, useTexts } from '../../../i18n';
import { GLOSSARY_TEXTS, type GlossaryTermId } from '../../../i18n/faq-text-loaders';
import { lookupAddress } from '../../../store/texts/listed-chapters';
import { positionBesideAnchor } from '../../../ui/place-menu';
import { useClosedFromOutside } from '../../../ui/useClosedFromOutside';
import { useEventListener } from '../../../ui/useEventListener';
import { type GlossaryMatch, markGlossaryTerms } from './find-terms';

/** A text in which the first occurrence of each glossary term opens its definition. */
export function GlossaryText({ children }: { readonly children: string }) {
  return useGlossaryTerms([children])[0];
}

/**
 * Like `GlossaryText`, for a text in several pieces. Returns plain text until the glossary loads. Empty strings become
 * null, because Preact would rewrite them on each render and screen readers would repeat the sentence.
 */
export function useGlossaryTerms(pieces: readonly string[]): readonly ReactNode[] {
  const terms = useLocalizedResource(GLOSSARY_TEXTS).data;
  if (terms === undefined) return pieces.map((piece) => piece || null);
  return markGlossaryTerms(pieces, terms).map((piece) =>
    piece.map((part, i) =>
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence have no other identity.
      typeof part === 'string' ? part || null : <BoundTerm key={i} {...part} />,
    ),
  );
}

/** Keeps a term on one line, with its punctuation. */
function BoundTerm({ term, text, before, after }: GlossaryMatch) {
  return (
    <span className="term-bound">
      {before || null}
      <Term id={term} text={text} />
      {after || null}
    </span>
  );
}

/** How a definition's card was opened, or null if it's closed. A card that was opened by hovering closes by itself. */
type OpenTrigger = 'pointed' | 'pressed' | null;

/** The hover delays for opening and closing a definition, in milliseconds. */
const WAIT = { open: 350, close: 250 };

function Term({ id, text }: { readonly id: GlossaryTermId; readonly text: string }) {
  const [opened, setOpened] = useState<OpenTrigger>(null);
  const button = useRef<HTMLSpanElement>(null);
  const timer = useRef(0);
  useEffect(() => () => window.clearTimeout(timer.current), []);
  const after = (wait: number, change: (opened: OpenTrigger) => OpenTrigger) => {
    window.clearTimeout(timer.current);
    timer.current = window.setTimeout(() => setOpened(change), wait);
  };
  const stay = () => window.clearTimeout(timer.current);
  const leave = () => after(WAIT.close, (now) => (now === 'pointed' ? null : now));
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: a line may break after a <button>, even before a full stop. */}
      <span
        ref={button}
        role="button"
        tabIndex={0}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' && event.key !== ' ') return;
          event.preventDefault();
          event.currentTarget.click();
        }}
        className="term"
        aria-haspopup="dialog"
        aria-expanded={opened !== null}
        onClick={() => {
          stay();
          setOpened('pressed');
        }}
        onPointerEnter={({ pointerType }) => {
          if (pointerType === 'mouse') after(WAIT.open, (now) => now ?? 'pointed');
        }}
        onPointerLeave={leave}
      >
        {text}
      </span>
      {opened === null || button.current === null
        ? null
        : createPortal(
            <Card
              id={id}
              anchor={button.current}
              isPressed={opened === 'pressed'}
              onStay={stay}
              onLeave={leave}
              onClose={() => setOpened(null)}
            />,
            // Use a portal to stay out of the text's live region, which screen readers reread on any change.
            document.body,
          )}
    </>
  );
}

interface CardProps {
  readonly id: GlossaryTermId;
  readonly anchor: HTMLElement;
  readonly isPressed: boolean;
  readonly onStay: () => void;
  readonly onLeave: () => void;
  readonly onClose: () => void;
}

/** A glossary term's definition, with a link to a lesson that covers it. */
function Card({ id, anchor, isPressed, onStay, onLeave, onClose }: CardProps) {
  const { pages } = useTexts();
  const words = useLocalizedResource(GLOSSARY_TEXTS).data?.[id];
  const card = useRef<HTMLDivElement>(null);
  const name = useId();
  useLayoutEffect(() => {
    if (card.current !== null) positionBesideAnchor(anchor.getBoundingClientRect(), card.current);
  }, [anchor]);
  useEffect(() => {
    if (isPressed) card.current?.querySelector('a')?.focus();
  }, [isPressed]);
  useClosedFromOutside(card, onClose);
  const onKey = (event: KeyboardEvent) => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    if (card.current?.contains(document.activeElement)) anchor.focus();
    onClose();
  };
  useEventListener('window', 'keydown', onKey, { capture: true });
  useEventListener('window', 'hashchange', onClose);
  if (words === undefined) return null;
  return (
    <div
      ref={card}
      className="term-card"
      role="dialog"
      aria-labelledby={name}
      onBlur={({ currentTarget, relatedTarget }) => {
        if (relatedTarget !== null && !currentTarget.contains(relatedTarget)) onClose();
      }}
      onPointerEnter={onStay}
      onPointerLeave={onLeave}
    >
      <strong id={name}>{words.name}</strong>
      <p>{words.says}</p>
      <a href={lookupAddress(GLOSSARY_TERMS[id])} aria-describedby={name}>
        {pages.seeTerm}
      </a>
    </div>
  );
}
