import type { CSSProperties } from 'react';
import { createPortal } from 'react-dom';
import { ShadowFigure } from '../../figure/ShadowFigure';
import { FIGURE_TEXTS, useTexts } from '../../i18n';

interface FigurePreviewProps {
  readonly text: string;
  /** The room that the pasted code reserves, in pixels, which decides the size of the picture. Null if it reserves none. */
  readonly height: number | null;
}

export function FigurePreview({ text, height }: FigurePreviewProps) {
  const texts = useTexts(FIGURE_TEXTS);
  const room = height !== null && {
    'data-raft-reserved': '',
    style: { '--reserved-height': `${height}px` } as CSSProperties,
  };
  return <ShadowFigure portal={createPortal} className="share__figure" text={text} texts={texts} {...room} />;
}
