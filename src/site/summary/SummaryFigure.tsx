import { useEffect, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { partWithStep } from '../../content/course';
import { REAL_BUGS } from '../../content/faq/bugs';
import { summaryFigureText } from '../../content/summary/summary-figures';
import type { KnownLine, SummarySwitch } from '../../content/summary/summary-lines';
import { FigureView, LessonFigure } from '../../figure/FigureView';
import { ShadowHost } from '../../figure/ShadowFigure';
import { SUMMARY_TEXTS, useTexts } from '../../i18n';
import { figureTextsIn } from '../../i18n/figure-texts';
import { chapterAddress, LOOKUP, scenarioAddress } from '../../store/route';
import { useSize } from '../../ui';
import { ArticleLink } from '../shell/ArticleLink';
import { brokenFigure, counterexampleOf } from './broken-figure';
import { useBugTitles } from './useBugTitles';

export interface SummaryFigureProps {
  readonly line: KnownLine;
  /** Whether the figure waits instead of playing, because it shows a default line that the reader didn't choose. */
  readonly isStill?: boolean;
}

/** Animates a line of the summary, or shows what breaks without that rule. */
export function SummaryFigure({
  line: { id, step, figure, without, puzzle, write },
  isStill = false,
}: SummaryFigureProps) {
  const words = useTexts(SUMMARY_TEXTS);
  const texts = figureTextsIn(useTexts().language);
  const titles = useBugTitles();
  const [isOff, setOff] = useState(false);
  const text = `${summaryFigureText(figure, words.figures[figure])}${isStill ? '\nfigure steps' : ''}`;
  const box = useRef<HTMLElement>(null);
  const height = useSize(box)?.height;
  // On phones the figure opens below its line. It is scrolled into view once it has a height, unless the reader has
  // scrolled away.
  useEffect(() => {
    const line = box.current?.closest('li');
    if (!line || height === undefined) return;
    const { top } = line.getBoundingClientRect();
    if (top >= 0 && top < window.innerHeight) box.current?.scrollIntoView({ block: 'nearest' });
  }, [height]);
  return (
    <aside ref={box} className="summary__figure" aria-label={words.figure}>
      <div className="wrap apart">
        <h3>{words.lines[id].name}</h3>
        {without === undefined ? null : (
          <button type="button" className="button" onClick={() => setOff(!isOff)}>
            {isOff ? words.withRule : words.whatIfNot}
          </button>
        )}
      </div>
      {isOff && without !== undefined ? (
        <BrokenFigure rule={without} />
      ) : (
        <ShadowHost portal={createPortal}>
          <FigureView text={text} texts={texts} />
        </ShadowHost>
      )}
      {REAL_BUGS.filter(({ line }) => line === id).map((bug) => (
        <p key={bug.id} className="summary__bug quiet">
          {words.hadBug(bug.project, bug.year)} {titles && <a href={`#question=${bug.id}`}>{titles[bug.id].ask}</a>}
        </p>
      ))}
      <p className="summary__ways wrap">
        <a href={chapterAddress({ chapter: step[0], stepId: step[1], from: LOOKUP })}>{words.inTour}</a>
        <ArticleLink anchor={partWithStep(...step)?.anchor} />
        {puzzle && <a href={`#puzzle=${puzzle}`}>{words.puzzle}</a>}
        {write && <a href={`#write=${write}`}>{words.write}</a>}
        {isOff && without && <a href={scenarioAddress(counterexampleOf(without).id)}>{words.inSandbox}</a>}
      </p>
    </aside>
  );
}

function BrokenFigure({ rule }: { readonly rule: SummarySwitch }) {
  const words = useTexts(SUMMARY_TEXTS);
  const { language } = useTexts();
  const lesson = useMemo(() => brokenFigure(rule, words.without[rule]), [rule, words]);
  return (
    <ShadowHost portal={createPortal}>
      <LessonFigure key={language} lesson={lesson} texts={figureTextsIn(language)} />
    </ShadowHost>
  );
}

export function RolesFigure() {
  const { roles } = useTexts(SUMMARY_TEXTS).figures;
  const texts = figureTextsIn(useTexts().language);
  return (
    <ShadowHost portal={createPortal}>
      <FigureView text={`${summaryFigureText('roles', roles)}\nfigure steps`} texts={texts} base="" />
    </ShadowHost>
  );
}
