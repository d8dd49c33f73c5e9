/** The steps that put a figure in an author's page. */
import { type PropsWithChildren, useMemo } from 'react';
import { compileLesson, type FigureOptions, parseScenario } from '../../engine/scenario-text';
import { withPoster } from '../../engine/scenario-text/poster-line';
import { FIGURE_TEXTS, SHARE_TEXTS, useTexts } from '../../i18n';
import { lazyComponent } from '../../store/loading/lazy-component';
import { SelectField, TextField } from '../../ui';
import { BLOG_TOOLS } from './blog-tools';
import { FigureOptionFields } from './FigureOptionFields';
import { estimateFigureHeight, figureCode, newerLinesIn } from './figure-code';
import { folderAddressOf } from './folder-address';
import { InstallSteps } from './InstallSteps';
import { Panes, type PreviewWidth } from './Panes';
import { type PosterChoice, posterStepsOf } from './poster-choice';
import type { ChosenTool } from './useBlogTool';
import { useTypedFolder } from './useTypedFolder';

const FigurePreview = lazyComponent<{ readonly text: string; readonly height: number | null }>(
  async (language) => (await Promise.all([import('./FigurePreview'), FIGURE_TEXTS.load(language)]))[0].FigurePreview,
);

export interface SharedFigure {
  readonly text: string;
  /** The playback modes that suit this scenario. By default, all of them do. */
  readonly plays?: readonly FigureOptions['play'][];
  /** Without this, the figure's options can't be changed. */
  readonly onOptions?: (options: FigureOptions) => void;
  /** The line of the step to open on if the text has no poster. By default, it's the last step that may be one. */
  readonly selectedLine?: number | null;
  /** For an excerpt, the IDs that its steps have in the whole story. */
  readonly stepIds?: readonly string[];
  /** Keeps the author's choice of a poster. Without this, the choice only goes into the code. */
  readonly onText?: (text: string) => void;
}

/** The choices that stay the same from one destination to the next. */
export interface PostChoices {
  readonly tool: ChosenTool;
  readonly width: PreviewWidth;
  readonly poster: PosterChoice;
}

/** The text with the step that its figure opens on, and the menu that chooses that step. */
function usePoster({ text, stepIds, onText }: SharedFigure, poster: PosterChoice, isLive: boolean) {
  const { page: texts } = useTexts(SHARE_TEXTS);
  const choices = useMemo(() => (isLive ? [] : posterStepsOf(text)), [text, isLive]);
  const steps = choices.map(({ step }) => step);
  // A single picture has nowhere else to open.
  if (steps.length < 2 && !steps[0]?.instructions.length) return { text, field: null };
  const ids = choices.map(({ id }, i) => stepIds?.[i] ?? id);
  const candidates = [ids.indexOf(poster.id ?? ''), steps.findIndex(({ isPoster }) => isPoster)];
  const index = poster.id === null ? -1 : (candidates.find((i) => i >= 0) ?? steps.length - 1);
  const field = (
    <SelectField
      quiet
      label={texts.poster}
      value={index}
      choices={[
        { value: -1, label: texts.noPoster },
        ...steps.map(({ sentence }, i) => ({ value: i, label: texts.opensOn(i + 1, sentence.text) })),
      ]}
      onChange={(i) => {
        poster.onChange(ids[i] ?? null);
        onText?.(withPoster(text, steps[i]));
      }}
    />
  );
  return { text: withPoster(text, steps[index]), field };
}

export function PageSteps({
  tool,
  width,
  poster,
  children,
  ...figure
}: SharedFigure & PostChoices & PropsWithChildren) {
  const { plays = ['steps', 'loop', 'still', 'live'], onOptions } = figure;
  const { page: texts } = useTexts(SHARE_TEXTS);
  const { language } = useTexts();
  const { kind } = tool;
  const [typed, type] = useTypedFolder();
  const folder = folderAddressOf(typed);
  const isFolderWrong = folder === null && typed.trim() !== '';
  const hasFolder = kind === 'React' || BLOG_TOOLS[kind].base !== undefined;
  const parsed = useMemo(() => parseScenario(figure.text), [figure.text]);
  const options = parsed.ok ? parsed.value.figure : null;
  const { text, field } = usePoster(figure, poster, options?.play === 'live');
  const [height, isArrangedByStep] = useMemo(() => {
    const lesson = compileLesson(text);
    const scenes = lesson.ok ? lesson.value.scenes : [];
    return [estimateFigureHeight(text), scenes.some(({ steps }) => steps.some(({ view }) => view.arrangement))];
  }, [text]);
  const sandbox = options?.sandbox === true;
  const code = figureCode(kind, { text, base: folder ?? '', language, sandbox, height, notice: texts.notice });
  return (
    <Panes
      width={width}
      choice={field}
      preview={<FigurePreview text={text} height={kind === 'React' ? null : height} />}
    >
      {tool.field}
      <InstallSteps kind={kind} base={folder} code={code} newerLines={newerLinesIn(text)} />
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
      {children}
    </Panes>
  );
}
