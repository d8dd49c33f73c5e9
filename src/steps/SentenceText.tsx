import { type ComponentType, Fragment, type ReactNode } from 'react';
import type { Sentence, SentenceSpan } from '../engine/scenario-text';

interface SentenceTextProps {
  readonly sentence: Sentence;
  readonly target?: '_blank';
  /** Renders bold text, so that a page can link terms to the glossary. */
  readonly Term?: ComponentType<{ readonly children: string }>;
}

/** A sentence of a scenario with its bold, italics, code and links. All else stays text. */
export function SentenceText({ sentence, ...how }: SentenceTextProps) {
  // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of a sentence have no state, and no other identity.
  return sentence.spans.map((span, i) => <Fragment key={i}>{marked(span, how)}</Fragment>);
}

function marked(
  { text, bold, italic, code, href }: SentenceSpan,
  { target, Term }: Omit<SentenceTextProps, 'sentence'>,
): ReactNode {
  if (text === '\n') return <br />;
  let node: ReactNode = code ? <code translate="no">{text}</code> : text;
  if (bold && Term && !code && href === undefined) node = <Term>{text}</Term>;
  if (italic) node = <em>{node}</em>;
  if (bold) node = <strong>{node}</strong>;
  if (href === undefined) return node;
  return (
    <a href={href} target={target} rel="noopener">
      {node}
    </a>
  );
}
