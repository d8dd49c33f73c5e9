/** The way into the editor: the scenarios saved in this browser, and the ways to start a new one. */
import './scenarios.css';
import { useRef, useState } from 'react';
import { idOfKey, saveText } from '../../activities/editor/saved-texts';
import { typedTitleOf } from '../../activities/editor/scenario-title';
import { SCENARIO_EXAMPLES, SCENARIO_LIST_TEXTS, useTexts } from '../../i18n';
import { navigate } from '../../store/address/url-writer';
import { editorAddress, savedScenarioAddress } from '../../store/route';
import { useMayLoseWork } from '../../store/useMayLoseWork';
import { Button, FileButton, Icon } from '../../ui';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { BackupButtons } from '../shell/backup/BackupButtons';
import { PageShell } from '../shell/PageShell';
import { SavedScenarios, useSavedScenarios } from './SavedScenarios';
import { ScenarioCard } from './ScenarioCard';

const BLANK_SIZES = [3, 5];

export function ScenariosPage() {
  const { missing } = useTexts().app;
  const words = useTexts(SCENARIO_LIST_TEXTS);
  const examples = useTexts(SCENARIO_EXAMPLES);
  const [scenarios, refresh] = useSavedScenarios();
  const hasScenarios = scenarios.length > 0;
  const mayLoseWork = useMayLoseWork();
  const examplesHeading = useRef<HTMLHeadingElement>(null);
  usePageTitle(`${words.title} · Raftarium`);

  const [problem, setProblem] = useState('');
  const open = async (file: File) => {
    setProblem('');
    const { readScenarioFile } = await import('../../tools/files/open-file');
    const read = await readScenarioFile(file);
    if ('text' in read) navigate(savedScenarioAddress(idOfKey(saveText(read.text, null).key)));
    else setProblem(words.notOpened(file.name, words.fileFaults[read.fault]));
  };
  const showExamples = () => {
    examplesHeading.current?.scrollIntoView();
    examplesHeading.current?.focus();
  };
  return (
    <PageShell page="scenarios" className="contents-page">
      <main className="page-body contents scenarios">
        <div className="sections">
          <div className="intro">
            <PageHeading>{words.title}</PageHeading>
            {!hasScenarios && <p>{words.about}</p>}
          </div>
          <div className="wrap">
            {BLANK_SIZES.map((size, i) => (
              <a
                key={size}
                className={i === 0 ? 'button button--primary' : 'button'}
                href={editorAddress(`${words.blank.line(size)}\n`)}
              >
                {words.blank.label(size)}
              </a>
            ))}
            <FileButton
              icon={<Icon name="open" />}
              accept=".raft,.txt,text/plain"
              onFile={(file) => open(file).catch(() => setProblem(missing.text))}
            >
              {words.open}
            </FileButton>
            {hasScenarios && <Button onClick={showExamples}>{words.examples}</Button>}
            {hasScenarios && (
              <a className="button" href="#teach">
                {words.lecture}
              </a>
            )}
          </div>
          {problem !== '' && (
            <p className="scenarios__problem" role="alert">
              {problem}
            </p>
          )}
        </div>
        <SavedScenarios scenarios={scenarios} onChange={refresh} />
        <section className="scenarios__examples stack">
          <h2 ref={examplesHeading} className="voice" tabIndex={-1}>
            {words.examples}
          </h2>
          <p className="quiet">{words.aboutExamples}</p>
          <ul className="scenarios__grid">
            {Object.entries(examples).map(([id, text]) => (
              <ScenarioCard key={id} href={editorAddress(text)} text={text} title={typedTitleOf(text)} />
            ))}
          </ul>
        </section>
        <footer className="wrap quiet">
          {hasScenarios && mayLoseWork && words.storage} <BackupButtons onOpened={refresh} />
        </footer>
      </main>
    </PageShell>
  );
}
