import { FIGURE_MARKS, type FigureOptions } from '../../engine/scenario-text';
import { EMBED_BUILDER_TEXTS, useTexts } from '../../i18n';
import { Checkbox, SegmentedControl } from '../../ui';
import { CheckboxGroup } from './EmbedOptionsForm';

interface FigureOptionFieldsProps {
  readonly options: FigureOptions;
  /** The playback modes that suit this scenario. */
  readonly plays: readonly FigureOptions['play'][];
  /** Whether the scenario has `as` lines, which override the figure's arrangement. */
  readonly isArrangedByStep: boolean;
  readonly onChange: (options: FigureOptions) => void;
}

export function FigureOptionFields({ options, plays, isArrangedByStep, onChange }: FigureOptionFieldsProps) {
  const { figure: texts } = useTexts(EMBED_BUILDER_TEXTS);
  const set = (fields: Partial<FigureOptions>) => onChange({ ...options, ...fields });
  const others = (marks: FigureOptions['without']) => FIGURE_MARKS.filter((mark) => !marks.includes(mark));
  return (
    <>
      <div className="wrap">
        {!isArrangedByStep && (
          <SegmentedControl
            label={texts.arrangement}
            value={options.arrangement}
            choices={(['rows', 'ring'] as const).map((value) => ({ value, label: texts.choices[value] }))}
            onChange={(arrangement) => set({ arrangement })}
          />
        )}
        {plays.length > 1 && (
          <SegmentedControl
            label={texts.play}
            value={options.play}
            choices={plays.map((value) => ({ value, label: texts.choices[value] }))}
            onChange={(play) => set({ play })}
          />
        )}
      </div>
      <CheckboxGroup
        label={texts.marks}
        all={FIGURE_MARKS}
        chosen={others(options.without)}
        names={texts.mark}
        least={0}
        onChange={(chosen) => set({ without: others(chosen) })}
      />
      <Checkbox label={texts.sandbox} checked={options.sandbox} onChange={(sandbox) => set({ sandbox })} />
    </>
  );
}
