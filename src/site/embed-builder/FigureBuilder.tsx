import { useDeferredValue, useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { textOfParts } from '../../activities/chapter/text-of-parts';
import { TOUR_PARTS } from '../../activities/chapter/tour-parts';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { compileLesson, FIGURE_MARKS, type FigureOptions, parseScenario } from '../../engine/scenario-text';
import { forAudience } from '../../engine/share/for-audience';
import { ShadowFigure } from '../../figure/ShadowFigure';
import { EMBED_BUILDER_TEXTS, FIGURE_TEXTS, languageSuffix, useLocalizedResource, useTexts } from '../../i18n';
import { chapterLectureAddress, exampleAddress } from '../../store/route';
import { Checkbox, MenuButton, type MenuItem, SegmentedControl } from '../../ui';
import { CopyButton } from './CopyButton';
import { DownloadButton } from './DownloadButton';
import { CheckboxGroup } from './EmbedOptionsForm';
import { type FilesPlace, FilesPlaceField, siteFolder } from './FilesPlace';
import { FIGURE_CODE_KINDS, type FigureCodeKind, figureCode, withFigureLine } from './figure-code';

/** A scenario's text and its options on one side, the figure and its code on the other. */
export function FigureBuilder({ given, place }: { readonly given: string | null; readonly place: FilesPlace }) {
  const { figure: texts } = useTexts(EMBED_BUILDER_TEXTS);
  const figureTexts = useTexts(FIGURE_TEXTS);
  const { language } = useTexts();
  const [typed, setText] = useState(given);
  const [kind, setKind] = useState<FigureCodeKind>('Markdown');
  const text = typed ?? texts.first;
  const shown = useDeferredValue(text);
  const parsed = useMemo(() => parseScenario(text), [text]);
  const options = parsed.ok ? parsed.value.figure : null;
  const { base } = place;
  const code = figureCode(kind, { text, base, language, sandbox: options?.sandbox === true });
  return (
    <section className="builder__main">
      <div className="builder__head intro">
        <h2>{texts.title}</h2>
        <p>
          {texts.about} <a href={`article${languageSuffix(language)}.html`}>{texts.article}</a>
        </p>
      </div>
      <div className="builder__figure-choices">
        <PartMenu onText={setText} />
        <textarea
          translate="no"
          className="input builder__source"
          aria-label={texts.text}
          value={text}
          rows={11}
          spellCheck={false}
          autoCapitalize="off"
          onChange={(event) => setText(event.target.value)}
        />
        <a href={exampleAddress(text)}>{texts.edit}</a>
        {options && <Options options={options} onChange={(changed) => setText(withFigureLine(text, changed))} />}
      </div>
      <div className="builder__made">
        <ShadowFigure
          portal={createPortal}
          className="builder__figure"
          text={shown}
          texts={figureTexts}
          base={siteFolder()}
        />
        <FilesPlaceField place={place} />
        <div className="wrap">
          <SegmentedControl
            label={texts.code}
            value={kind}
            choices={FIGURE_CODE_KINDS.map((value) => ({ value, label: value }))}
            onChange={setKind}
          />
          <CopyButton text={code} label={texts.copy} />
          <DownloadButton addressOf={() => lectureAddressOf(text)} disabled={!parsed.ok} />
        </div>
        <p className="builder__hint">{kind === 'React' ? texts.reactHint : texts.scriptHint}</p>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard. */}
        <pre translate="no" className="builder__figure-code" tabIndex={0}>
          {code}
        </pre>
      </div>
    </section>
  );
}

function lectureAddressOf(text: string): string | null {
  const lesson = compileLesson(text);
  if (!lesson.ok) return null;
  return chapterLectureAddress({ chapter: 'own', run: encodeAnyRun(lesson.value.scenes[0].run), stepId: null });
}

/** Offers each part of the tours as the figure's text. */
function PartMenu({ onText }: { readonly onText: (text: string) => void }) {
  const { figure: texts } = useTexts(EMBED_BUILDER_TEXTS);
  const parts = useLocalizedResource(TOUR_PARTS).data ?? [];
  const items = (): MenuItem[] =>
    parts.map((part) => ({
      type: 'item',
      id: part.key,
      label: part.title,
      onSelect: () => onText(forAudience({ text: textOfParts(part.title, [part]) }).text.replace(/\n{3,}/g, '\n\n')),
    }));
  return (
    <div className="wrap">
      {parts.length > 0 && (
        <MenuButton label={texts.part} items={items}>
          {texts.part}
        </MenuButton>
      )}
    </div>
  );
}

interface OptionsProps {
  readonly options: FigureOptions;
  readonly onChange: (options: FigureOptions) => void;
}

function Options({ options, onChange }: OptionsProps) {
  const { figure: texts } = useTexts(EMBED_BUILDER_TEXTS);
  const set = (fields: Partial<FigureOptions>) => onChange({ ...options, ...fields });
  const others = (marks: FigureOptions['without']) => FIGURE_MARKS.filter((mark) => !marks.includes(mark));
  return (
    <>
      <div className="wrap">
        <SegmentedControl
          label={texts.arrangement}
          value={options.arrangement}
          choices={(['rows', 'ring'] as const).map((value) => ({ value, label: texts.choices[value] }))}
          onChange={(arrangement) => set({ arrangement })}
        />
        <SegmentedControl
          label={texts.play}
          value={options.play}
          choices={(['steps', 'loop', 'still'] as const).map((value) => ({ value, label: texts.choices[value] }))}
          onChange={(play) => set({ play })}
        />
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
