import { FIGURE_MARKS, type FigureOptions } from '../../engine/scenario-text';
import { SHARE_TEXTS, useTexts } from '../../i18n';
import { Checkbox, SegmentedControl } from '../../ui';

interface FigureOptionFieldsProps {
  readonly options: FigureOptions;
  /** The playback modes that suit this scenario. */
  readonly plays: readonly FigureOptions['play'][];
  /** Whether the scenario has `as` lines, which override the figure's arrangement. */
  readonly isArrangedByStep: boolean;
  readonly onChange: (options: FigureOptions) => void;
}

export function FigureOptionFields({ options, plays, isArrangedByStep, onChange }: FigureOptionFieldsProps) {
  const { page: texts } = useTexts(SHARE_TEXTS);
  const set = (fields: Partial<FigureOptions>) => onChange({ ...options, ...fields });
  const show = (mark: (typeof FIGURE_MARKS)[number], isShown: boolean) =>
    set({ without: isShown ? options.without.filter((one) => one !== mark) : [...options.without, mark] });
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
      <fieldset className="share__several">
        <legend className="field__label">{texts.marks}</legend>
        {FIGURE_MARKS.map((mark) => (
          <Checkbox
            key={mark}
            label={texts.mark[mark]}
            checked={!options.without.includes(mark)}
            onChange={(on) => show(mark, on)}
          />
        ))}
      </fieldset>
      <Checkbox label={texts.sandbox} checked={options.sandbox} onChange={(sandbox) => set({ sandbox })} />
    </>
  );
}
