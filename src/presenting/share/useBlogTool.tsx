import { SHARE_TEXTS, useTexts } from '../../i18n';
import { SelectField } from '../../ui';
import { FIGURE_CODE_KINDS, type FigureCodeKind } from './figure-code';
import { useDraft } from './useDraft';

/** The tool that builds the author's blog, which figures and images both need, and the menu that chooses it. */
export function useBlogTool() {
  const { page: texts } = useTexts(SHARE_TEXTS);
  const [{ kind }, setTool] = useDraft<{ kind: FigureCodeKind }>('tool', () => ({ kind: FIGURE_CODE_KINDS[0] }));
  const field = (
    <SelectField
      label={texts.tool}
      value={kind}
      choices={FIGURE_CODE_KINDS.map((value, i) => ({ value, label: i === 0 ? texts.plainHtml : value }))}
      onChange={(chosen) => setTool({ kind: chosen })}
    />
  );
  return { kind, field };
}

export type ChosenTool = ReturnType<typeof useBlogTool>;
