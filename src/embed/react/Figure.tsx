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
  /** The language of the buttons and labels. Defaults to English. */
  readonly lang?: string;
  /** The URL of the Raftarium site that `figure sandbox` links to. */
  readonly base?: string;
  /** The ID that `data-raft-figure` links refer to. */
  readonly id?: string;
  readonly className?: string;
  readonly style?: CSSProperties;
}

/** Markdown turns `#` and `>` lines into these elements, so we turn them back. */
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

/** Shows a scenario as a figure in the page. It needs no other files, and its first picture can be server-rendered. */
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
