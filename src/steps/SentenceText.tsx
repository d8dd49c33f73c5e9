import { type ComponentType, Fragment, type ReactNode } from 'react';
import type { Sentence, SentenceSpan } from '../engine/scenario-text';
import { leadingNumberOf, splitAtNumbers } from './attached-numbers';

interface SentenceTextProps {
  readonly sentence: Sentence;
  readonly target?: '_blank';
  /** Renders bold text, so that a page can link terms to the glossary. */
  readonly Term?: ComponentType<{ readonly children: string }>;
}

/** The longest bold phrase that's kept on one line with its number. A longer one has to be able to wrap. */
const LONGEST_TERM = 20;

/** Renders a scenario's sentence with its bold, italics, code, and links. Any other markup stays plain text. */
export function SentenceText({ sentence: { spans }, ...how }: SentenceTextProps) {
  // A bold term and its number, as in “**prevLogIndex** 2”, are in different spans.
  const numberAfter = (i: number) =>
    spans[i]?.bold && spans[i].text.length <= LONGEST_TERM ? leadingNumberOf(spans[i + 1]?.text) : '';
  return spans.map((span, i) => {
    const node = marked({ ...span, text: span.text.slice(numberAfter(i - 1).length) }, how);
    const number = numberAfter(i);
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of a sentence have no state, and no other identity.
      <Fragment key={i}>
        {number === '' ? (
          node
        ) : (
          <Unbroken>
            {node}
            {number}
          </Unbroken>
        )}
      </Fragment>
    );
  });
}

const Unbroken = ({ children }: { readonly children: ReactNode }) => (
  <span style={{ whiteSpace: 'nowrap' }}>{children}</span>
);

/** Keeps each number on the line of the word before it. Unlike no-break spaces, this leaves the text unchanged. */
export function UnbrokenNumbers({ text }: { readonly text: string }) {
  return splitAtNumbers(text).map((piece, i) =>
    i % 2 === 0 ? (
      piece
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of a text have no state, and no other identity.
      <Unbroken key={i}>{piece}</Unbroken>
    ),
  );
}

function marked(
  { text, bold, italic, code, href }: SentenceSpan,
  { target, Term }: Omit<SentenceTextProps, 'sentence'>,
): ReactNode {
  if (text === '\n') return <br />;
  let node: ReactNode = code ? <code translate="no">{text}</code> : <UnbrokenNumbers text={text} />;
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
