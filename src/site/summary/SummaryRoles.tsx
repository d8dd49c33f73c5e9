import { createPortal } from 'react-dom';
import { summaryFigureText } from '../../content/summary/summary-figures';
import { FigureView } from '../../figure/FigureView';
import { ShadowHost } from '../../figure/ShadowFigure';
import { SUMMARY_TEXTS, useTexts } from '../../i18n';
import { figureTextsIn } from '../../i18n/figure-texts';

/** The state diagram, with a run that takes each of its arrows. */
export function SummaryRoles() {
  const words = useTexts(SUMMARY_TEXTS);
  const texts = figureTextsIn(useTexts().language);
  return (
    <section id="line-roles" className="summary-part summary__roles">
      <h2>{words.roles}</h2>
      <ShadowHost portal={createPortal}>
        <FigureView text={`${summaryFigureText('roles', words.figures.roles)}\nfigure steps`} texts={texts} base="" />
      </ShadowHost>
    </section>
  );
}
