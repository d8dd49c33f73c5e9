import '../../activities/challenge/challenges.css';
import '../../presenting/handout.css';
import './worksheet.css';
import { Suspense, useEffect, useMemo, useState } from 'react';
import { CHALLENGE_TOPICS, CHALLENGES, MAX_CHALLENGE_VARIANTS } from '../../content/challenges';
import {
  parseWorksheet,
  serializeWorksheet,
  type WorksheetItem,
  worksheetHasUnknownChallenge,
  worksheetQuizAddress,
} from '../../content/challenges/worksheet-items';
import { CHALLENGE_LIST_TEXTS, type Language, useLocalizedResource, useTexts, WORKSHEET_TEXTS } from '../../i18n';
import { PublicUrlPrompt } from '../../presenting/qr/CurrentStateQrCode';
import { publicPageUrl } from '../../store/address/public-url';
import { navigate } from '../../store/address/url-writer';
import { lazyComponent } from '../../store/loading/lazy-component';
import { retryDownload } from '../../store/loading/retry-download';
import { Button, Checkbox, SelectField } from '../../ui';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import type { LmsQuizDownloadsProps } from './LmsQuizDownloads';
import { QuestionWorksheet, SolutionWorksheet } from './Worksheets';
import { loadWorksheetQuestions, loadWrittenQuestions, type WorksheetQuestion } from './worksheet-questions';

const LmsQuizDownloads = lazyComponent<LmsQuizDownloadsProps>(
  async () => (await import('./LmsQuizDownloads')).LmsQuizDownloads,
  () => null,
);

/** The default selection of challenges, each as `ID.VARIANT`. */
const FIRST = 'first-candidate.1,short-log.1,whose-answer.1,healing.1';

/** What can be printed: the two sheets and their solutions. */
const SHEETS = ['a', 'b', 's'] as const;
type SheetPart = (typeof SHEETS)[number];

const hasSheet = (chosen: readonly WorksheetItem[], part: SheetPart) => part !== 'b' || chosen.length > 0;

interface SheetPageProps {
  readonly items: string | null;
  readonly show: string | null;
}

/** Chooses exercises and shows them as they will be printed. */
export function WorksheetPage({ lecture, ...props }: SheetPageProps & { readonly lecture?: string }) {
  // Keep local state, because the URL updates a moment later and a checkbox must not wait for it.
  const [{ items, show }, setChoice] = useState(props);
  useEffect(() => setChoice({ items: props.items, show: props.show }), [props.items, props.show]);
  usePageTitle(useTexts(WORKSHEET_TEXTS).pageTitle);
  const chosen = useMemo(() => parseWorksheet(items ?? FIRST), [items]);
  const wanted = SHEETS.filter((part) => show === null || show.includes(part));
  const shown = wanted.some((part) => hasSheet(chosen, part)) ? wanted : SHEETS;
  return (
    <Sheets
      chosen={chosen}
      lecture={lecture}
      lacks={items !== null && items !== NONE && worksheetHasUnknownChallenge(items)}
      shown={shown}
      onChoose={(choice) => {
        setChoice(choice);
        // Replace the history entry, so that Back goes to the previous page.
        navigate(`${addressOf(choice)}${lecture?.replace('#', '&') ?? ''}`, { replace: true });
      }}
    />
  );
}

interface SheetsProps {
  readonly lecture?: string;
  /** Whether the URL names a question that doesn't exist. */
  readonly lacks: boolean;
  readonly chosen: readonly WorksheetItem[];
  readonly shown: readonly SheetPart[];
  readonly onChoose: (choice: SheetPageProps) => void;
}

const loadSheet = (language: Language, sheet: string) => loadWorksheetQuestions(language, parseWorksheet(sheet));

function Sheets({ lecture, lacks, chosen, shown, onChoose }: SheetsProps) {
  const texts = useTexts(WORKSHEET_TEXTS);
  const [site, setSite] = useState(() => publicPageUrl());
  const { data, failed, retry } = useLocalizedResource(loadSheet, serializeWorksheet(chosen));
  const asked = useLocalizedResource(loadWrittenQuestions, lecture ?? '');
  const written = asked.data?.questions.length ? asked.data : null;
  const isReady = data !== undefined && asked.data !== undefined;
  // Keep showing the previous questions while new ones load.
  const [questions, setQuestions] = useState<readonly WorksheetQuestion[]>([]);
  if (data !== undefined && data !== questions) setQuestions(data);
  const isEmpty = chosen.length === 0 && written === null;
  const hasFailed = failed || asked.failed;
  // Written questions have no variants, so a sheet with only those has one version.
  const versions = questions.length === 0 ? (['a'] as const) : (['a', 'b'] as const);
  const chooser = <Chooser chosen={chosen} shown={shown} onChoose={onChoose} />;
  return (
    <main className="handout sheets">
      <div className="handout__tools wrap apart">
        <a className="button" href="#teach">
          {texts.back}
        </a>
        <Button variant="primary" disabled={!isReady || isEmpty} onClick={() => window.print()}>
          {texts.print}
        </Button>
      </div>
      <div className="sheets__choice">
        <PageHeading>{texts.title}</PageHeading>
        <p>{written === null ? texts.about : texts.aboutWritten}</p>
        {lecture !== undefined && isReady && written === null ? <p role="alert">{texts.noneWritten}</p> : null}
        {lacks ? <p role="alert">{texts.unknown}</p> : null}
        {written === null ? (
          chooser
        ) : (
          <details>
            <summary>{texts.addPictures}</summary>
            {chooser}
          </details>
        )}
        <PrintedSheets chosen={chosen} shown={shown} onChoose={onChoose} />
        {site === null && chosen.length > 0 ? (
          <Suspense fallback={null}>
            <PublicUrlPrompt onKnown={() => setSite(publicPageUrl())} />
          </Suspense>
        ) : null}
        <p role="status">{hasFailed ? texts.failed : isReady ? '' : texts.preparing}</p>
        {hasFailed ? <Button onClick={() => retryDownload(failed ? retry : asked.retry)}>{texts.again}</Button> : null}
        {isEmpty && <p>{texts.empty}</p>}
        {chosen.length > 0 && <a href={worksheetQuizAddress(chosen)}>{texts.online}</a>}
        {isReady && questions.length > 0 ? <LmsQuizDownloads texts={texts} questions={questions} /> : null}
      </div>
      {questions.length === 0 && written === null ? null : (
        <Suspense fallback={null}>
          {versions.map((sheet) =>
            shown.includes(sheet) ? (
              <QuestionWorksheet key={sheet} texts={texts} questions={questions} written={written} sheet={sheet} />
            ) : null,
          )}
          {shown.includes('s')
            ? versions.map((sheet) =>
                shown.includes(sheet) || shown.length === 1 || versions.length === 1 ? (
                  <SolutionWorksheet
                    key={sheet}
                    texts={texts}
                    questions={questions}
                    written={written}
                    sheet={sheet}
                    site={site}
                  />
                ) : null,
              )
            : null}
        </Suspense>
      )}
    </main>
  );
}

const addressOf = ({ items, show }: SheetPageProps): string =>
  `#sheet=${items ?? FIRST}${show === null ? '' : `&show=${show}`}`;

const NONE = 'none';

const choiceOf = (items: readonly WorksheetItem[], shown: readonly SheetPart[]): SheetPageProps => ({
  items: items.length === 0 ? NONE : serializeWorksheet(items),
  show: shown.length === SHEETS.length ? null : shown.join(''),
});

const VARIANTS = Array.from({ length: MAX_CHALLENGE_VARIANTS }, (_, i) => ({ value: i + 1, label: `${i + 1}` }));

function Chooser({ chosen, shown, onChoose }: Omit<SheetsProps, 'lacks'>) {
  const texts = useTexts(WORKSHEET_TEXTS);
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const titles: Readonly<Record<string, string>> = contents.titles;
  const order = (items: readonly WorksheetItem[]) =>
    CHALLENGES.flatMap(({ id }) => items.filter((item) => item.id === id));
  const pick = (items: readonly WorksheetItem[]) => onChoose(choiceOf(items, shown));
  return (
    <div className="sheets__topics">
      {CHALLENGE_TOPICS.map((topic) => (
        <fieldset key={topic}>
          <legend>{contents.topics[topic]}</legend>
          {CHALLENGES.filter((entry) => entry.topic === topic).map(({ id }) => {
            const item = chosen.find((one) => one.id === id);
            return (
              <div key={id} className="sheets__item row apart">
                <Checkbox
                  label={titles[id]}
                  checked={item !== undefined}
                  onChange={(checked) =>
                    pick(checked ? order([...chosen, { id, variant: 1 }]) : chosen.filter((one) => one !== item))
                  }
                />
                {item === undefined ? null : (
                  <SelectField
                    quiet
                    label={texts.variant(titles[id])}
                    value={item.variant}
                    choices={VARIANTS}
                    onChange={(variant) => pick(chosen.map((one) => (one === item ? { id, variant } : one)))}
                  />
                )}
              </div>
            );
          })}
        </fieldset>
      ))}
    </div>
  );
}

function PrintedSheets({ chosen, shown, onChoose }: Omit<SheetsProps, 'lacks'>) {
  const texts = useTexts(WORKSHEET_TEXTS);
  return (
    <fieldset className="sheets__parts flow">
      <legend>{texts.include}</legend>
      {SHEETS.filter((part) => hasSheet(chosen, part)).map((part) => (
        <Checkbox
          key={part}
          label={texts.sheets[part]}
          checked={shown.includes(part)}
          disabled={shown.every((one) => one === part || !hasSheet(chosen, one))}
          onChange={(checked) =>
            onChoose(
              choiceOf(
                chosen,
                SHEETS.filter((one) => (one === part ? checked : shown.includes(one))),
              ),
            )
          }
        />
      ))}
    </fieldset>
  );
}
