import { exerciseOf } from '../../content/listing-links';
import { LINE_SWITCHES } from '../../engine/listing/line-switches';
import type { ListingStep } from '../../engine/listing/listing-step';
import { ALGORITHM_TEXTS, DIALOG_TEXTS, LISTING_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { articleAddress, hasArticle } from '../../store/texts/article-address';
import { Checkbox } from '../../ui';
import { switchRules } from './algorithm-actions';
import { FailureLink } from './FailureLink';
import { LineSearch } from './LineSearch';
import type { ListingRow } from './listing-rows';
import type { LineSelection } from './useSelectedLine';

interface LineDetailsProps {
  readonly row: ListingRow;
  readonly step: ListingStep | null;
  readonly selection: LineSelection;
}

/** Explains why a line of pseudocode is needed, and shows the actions available for it. */
export function LineDetails({ row: { line, reason, section }, step, selection }: LineDetailsProps) {
  const store = useAppStore();
  const { language } = useTexts();
  const words = useTexts(ALGORITHM_TEXTS);
  const { choice, readWhy } = useTexts(LISTING_TEXTS);
  const { switches, rules } = useTexts(DIALOG_TEXTS);
  const off = line.changedBy ?? [];
  const own = LINE_SWITCHES[line.id] ?? [];
  const exercise = exerciseOf(line.id);
  return (
    <div className="algorithm__details">
      {reason && <p>{reason}</p>}
      {line.isChoice && <p className="quiet">{choice}</p>}
      {[...new Set([...own, ...off])].map((rule) => (
        <Checkbox
          key={rule}
          label={switches[rule].name}
          checked={!off.includes(rule)}
          onChange={(on) => switchRules(store, [rule], on, step, line.id)}
        >
          {rules.breaks(switches[rule].breaks)} {own.includes(rule) && <FailureLink rule={rule} />}
        </Checkbox>
      ))}
      <LineSearch line={line} selection={selection}>
        {hasArticle() && <a href={articleAddress(language, section)}>{readWhy}</a>}
        {exercise && <a href={`#write=${exercise}`}>{words.write}</a>}
      </LineSearch>
    </div>
  );
}
