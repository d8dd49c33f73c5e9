/** The steps that put a figure in an author's page. */
import { useMemo } from 'react';
import { compileLesson, type FigureOptions, parseScenario } from '../../engine/scenario-text';
import { SHARE_TEXTS, useTexts } from '../../i18n';
import { SelectField, TextField } from '../../ui';
import { BLOG_TOOLS } from './blog-tools';
import { FigureOptionFields } from './FigureOptionFields';
import { estimateFigureHeight, FIGURE_CODE_KINDS, figureCode } from './figure-code';
import { folderAddressOf } from './folder-address';
import { InstallSteps } from './InstallSteps';
import { useDraft } from './useDraft';
import { useTypedFolder } from './useTypedFolder';

export interface SharedFigure {
  readonly text: string;
  /** The playback modes that suit this scenario. By default, all of them do. */
  readonly plays?: readonly FigureOptions['play'][];
  /** Without this, the figure's options can't be changed. */
  readonly onOptions?: (options: FigureOptions) => void;
}

export function PageSteps({ text, plays = ['steps', 'loop', 'still', 'live'], onOptions }: SharedFigure) {
  const { page: texts } = useTexts(SHARE_TEXTS);
  const { language } = useTexts();
  const [{ kind }, setTool] = useDraft('tool', () => ({ kind: FIGURE_CODE_KINDS[0] }));
  const [typed, type] = useTypedFolder();
  const folder = folderAddressOf(typed);
  const isFolderWrong = folder === null && typed.trim() !== '';
  const hasFolder = kind === 'React' || BLOG_TOOLS[kind].base !== undefined;
  const parsed = useMemo(() => parseScenario(text), [text]);
  const options = parsed.ok ? parsed.value.figure : null;
  const [height, isArrangedByStep] = useMemo(() => {
    const lesson = compileLesson(text);
    const scenes = lesson.ok ? lesson.value.scenes : [];
    return [estimateFigureHeight(text), scenes.some(({ steps }) => steps.some(({ view }) => view.arrangement))];
  }, [text]);
  const sandbox = options?.sandbox === true;
  const code = figureCode(kind, { text, base: folder ?? '', language, sandbox, height, notice: texts.notice });
  return (
    <>
      <SelectField
        label={texts.tool}
        value={kind}
        choices={FIGURE_CODE_KINDS.map((value, i) => ({ value, label: i === 0 ? texts.plainHtml : value }))}
        onChange={(kind) => setTool({ kind })}
      />
      <InstallSteps kind={kind} base={folder} code={code} />
      <details hidden={!hasFolder && !onOptions}>
        <summary>{texts.options}</summary>
        <div className="share">
          {hasFolder && (
            <TextField
              label={texts.folder}
              inputMode="url"
              spellCheck={false}
              placeholder="/blog/"
              value={typed}
              aria-invalid={isFolderWrong}
              onChange={type}
            >
              <p className="share__warning" role="status">
                {isFolderWrong && texts.wrongFolder}
              </p>
            </TextField>
          )}
          {options && onOptions && (
            <FigureOptionFields
              options={options}
              plays={plays}
              isArrangedByStep={isArrangedByStep}
              onChange={onOptions}
            />
          )}
        </div>
      </details>
    </>
  );
}
