import { type PartStage, STAGES, stagesOf, titleOfPart } from '../../activities/progress/path';
import type { Progress } from '../../activities/progress/progress';
import { TOUR_OUTLINE } from '../../content/tour-outline';
import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { Icon } from '../../ui';

/** The parts of a tour: whether each was read, decided, broken and explained. Each mark leads there. */
export function PartTable({ tour, progress }: { readonly tour: string; readonly progress: Progress }) {
  const { language } = useTexts();
  const words = useTexts(PROGRESS_TEXTS);
  const mark = ({ type, state, address }: PartStage, title: string) => {
    const label = words.next.stage(words.stages[type].task, title);
    return (
      <a href={address} title={label} aria-label={state === 'open' ? label : `${label} (${words[state]})`}>
        <i data-state={state}>{state !== 'open' && <Icon name={state === 'done' ? 'check' : 'close'} size={12} />}</i>
      </a>
    );
  };
  return (
    <table className="part-table">
      <thead>
        <tr>
          <th scope="col">
            <span className="unseen">{words.part}</span>
          </th>
          {STAGES.map((type) => (
            <th key={type} scope="col">
              {words.stages[type].state}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {TOUR_OUTLINE.filter((part) => part.tour === tour).map((part) => {
          const title = titleOfPart(part, language);
          const stages = stagesOf(part, progress);
          return (
            <tr key={part.key}>
              <th scope="row">{title}</th>
              {STAGES.map((type) => {
                const stage = stages.find((one) => one.type === type);
                return <td key={type}>{stage && mark(stage, title)}</td>;
              })}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
