import {
  Children,
  type CSSProperties,
  isValidElement,
  type ReactElement,
  type ReactNode,
  useEffect,
  useState,
} from 'react';
import { ShadowFigure, type ShadowFigureProps } from '../../figure/ShadowFigure';
import { figureTextsIn } from '../../i18n/figure-texts';
import { DEFAULT_EMBED_BASE } from '../protocol/embed-client';

export interface FigureProps {
  /** The scenario's text, or elements that hold it, such as a code block. */
  readonly children: ReactNode;
  /** Of its buttons and marks. English by default. */
  readonly lang?: string;
  /** Where the link of `figure sandbox` leads: the address of a Raftarium site. */
  readonly base?: string;
  /** Names it for `data-raft-figure`. */
  readonly id?: string;
  readonly className?: string;
  readonly style?: CSSProperties;
}

/** Markdown makes these of a title and of sentences. */
const SIGNS: Readonly<Record<string, string>> = { h1: '# ', blockquote: '> ' };

function textOf(children: ReactNode): string {
  const parts = Children.toArray(children).map((child) => {
    if (!isValidElement<{ readonly children?: ReactNode }>(child)) return typeof child === 'object' ? '' : child;
    const tag = typeof child.type === 'string' ? child.type : '';
    const text = textOf(child.props.children);
    if (Object.hasOwn(SIGNS, tag)) return `${SIGNS[tag]}${text.trim()}\n`;
    return /^(?:br|div|li|p|pre)$/.test(tag) && !text.endsWith('\n') ? `${text}\n` : text;
  });
  return parts.join('');
}

/** A scenario's text as a figure in the page. It needs no other files, and renders its first still on a server. */
export function Figure({ children, ...attributes }: FigureProps): ReactElement {
  const text = textOf(children).replace(/^\s*\n/, '');
  const [portal, setPortal] = useState<ShadowFigureProps['portal']>(null);
  useEffect(() => void import('react-dom').then((dom) => setPortal(() => dom.createPortal)), []);
  return (
    <ShadowFigure
      {...attributes}
      portal={portal}
      text={text}
      texts={figureTextsIn(attributes.lang ?? 'en')}
      likelyBase={DEFAULT_EMBED_BASE}
    />
  );
}
