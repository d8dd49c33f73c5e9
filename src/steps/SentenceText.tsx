import { Fragment, type ReactNode } from 'react';
import type { Sentence, SentenceSpan } from '../engine/scenario-text';

/** A sentence of a scenario with its bold, italics, code and links. All else stays text. */
export function SentenceText({ sentence, target }: { readonly sentence: Sentence; readonly target?: '_blank' }) {
  // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of a sentence have no state, and no other identity.
  return sentence.spans.map((span, i) => <Fragment key={i}>{marked(span, target)}</Fragment>);
}

function marked({ text, bold, italic, code, href }: SentenceSpan, target?: string): ReactNode {
  let node: ReactNode = code ? <code translate="no">{text}</code> : text;
  if (italic) node = <em>{node}</em>;
  if (bold) node = <strong>{node}</strong>;
  if (href === undefined) return node;
  return (
    <a href={href} target={target} rel="noopener">
      {node}
    </a>
  );
}
