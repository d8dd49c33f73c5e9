import { createPortal } from 'react-dom';
import { ShadowFigure } from '../../figure/ShadowFigure';
import { FIGURE_TEXTS, useTexts } from '../../i18n';

export const FigurePreview = ({ text }: { readonly text: string }) => (
  <ShadowFigure portal={createPortal} className="share__figure" text={text} texts={useTexts(FIGURE_TEXTS)} />
);
