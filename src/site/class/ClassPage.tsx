import { usePageTitle } from '../../views/layout/document-hooks';
import '../../activities/chapter/chapter.css';
import '../../activities/challenge/challenges.css';
import './class.css';
import { useEffect, useState } from 'react';
import { loadChallenge } from '../../activities/challenge/load-challenge';
import { findChallenge } from '../../content/challenges';
import {
  CHALLENGE_LIST_TEXTS,
  CLASS_POLL_TEXTS,
  type ClassPollTexts,
  type Language,
  useLocalizedResource,
  useTexts,
} from '../../i18n';
import { ClassConnectionWarning } from '../../presenting/ClassConnectionWarning';
import { challengeOfPoll } from '../../presenting/poll';
import { QrCode } from '../../presenting/qr/QrCode';
import type { ActivePollQuestion, ClassSitting, PollBallot } from '../../presenting/sync/class-messages';
import {
  changeSitting,
  displayUrl,
  lecturerPageAddress,
  savedLecturerKey,
  saveLecturerKey,
  useIsClassMissing,
  useLecturerState,
} from '../../presenting/sync/lecturer-client';
import { sandboxAddressAtInstant } from '../../store/address/continue-in-sandbox';
import { replaceUrl } from '../../store/address/url-writer';
import { LoadBoundary, LoadErrorFallback } from '../../store/loading/LoadBoundary';
import { lazyComponent } from '../../store/loading/lazy-component';
import { loadedLinkCodec } from '../../store/loading/preload-for-address';
import { Button, onSingleClick } from '../../ui';
import { layoutClassNames, PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { InlineChallenge, type InlineChallengeProps } from '../activity/ChallengePage';
import { PageShell } from '../shell/PageShell';
import type { ClassRolePlayProjectorProps } from './ClassRolePlayProjector';
import { OwnQuestion } from './OwnQuestion';
import { PhoneAsServer } from './PhoneAsServer';
import { PhoneStep, useProjectedRunState } from './PhoneStage';
import { usePhoneConnection } from './usePhoneConnection';
import { useReloadAfterFailedImport } from './useReloadAfterFailedImport';

interface ClassPageProps {
  readonly code: string;
  /** The instructor's key, or null on a student's phone. An empty string means the key saved in this browser. */
  readonly desk: string | null;
  /** Whether the instructor gets the role-play, in which groups of students play the servers. Phones ignore it. */
  readonly groups: boolean;
}

/** The page for a class, which shows the questions on a student's phone or the overview for the instructor. */
export function ClassPage({ code, desk: named, groups }: ClassPageProps) {
  const layout = useMeasuredPageLayout();
  const desk = named === '' ? savedLecturerKey() : named;
  if (groups && desk !== null) {
    return (
      <PageLayoutProvider value={layout}>
        <Groups code={code} desk={desk} className={layoutClassNames(layout, 'learn')} />
      </PageLayoutProvider>
    );
  }
  return (
    <PageShell className="class" page="class">
      {desk === null ? <SelfHealingPhone code={code} /> : <Desk code={code} desk={desk} />}
    </PageShell>
  );
}

function SelfHealingPhone({ code }: { readonly code: string }) {
  useReloadAfterFailedImport();
  return <Phone code={code} />;
}

function Phone({ code }: { readonly code: string }) {
  const words = useTexts(CLASS_POLL_TEXTS);
  const { steering, connection, server, chooseServer, given, isDelivered, isSetAside, answer } =
    usePhoneConnection(code);
  usePageTitle(`${words.title} · Raftarium`);
  const question = steering?.question ?? null;
  const note = { connecting: null, connected: null, away: words.lost, gone: words.gone, busy: words.busy }[connection];
  const pending = !question?.isOpen ? words.missed : note === null ? words.sending : words.notSent;
  const undelivered = given === null || isDelivered ? null : pending;
  return (
    <main className="class__phone">
      {(note !== null || isSetAside) && (
        <p className="class__note" role="alert">
          {note ?? words.answerAgain}
        </p>
      )}
      {steering?.groups !== undefined ? (
        <LoadBoundary>
          <PhoneAsServer
            steering={steering}
            server={server}
            undelivered={undelivered}
            given={given}
            onServer={chooseServer}
            onAnswer={answer}
          />
        </LoadBoundary>
      ) : question !== null ? (
        <PollQuestionForm
          key={question.id}
          question={question}
          look={steering?.look ?? null}
          words={words}
          undelivered={undelivered}
          given={given}
          onAnswer={answer}
        />
      ) : steering?.look != null ? (
        <ProjectorMirror code={code} address={steering.look} words={words} />
      ) : connection === 'connected' ? (
        <p className="class__wait">{words.waiting}</p>
      ) : null}
    </main>
  );
}

interface PollQuestionFormProps {
  readonly question: ActivePollQuestion;
  /** A link to the run that an instructor's custom question is about. */
  readonly look: string | null;
  readonly words: ClassPollTexts;
  /** The text shown while an answer is undelivered; null if there's no answer or it has arrived. */
  readonly undelivered: string | null;
  readonly given: PollBallot | null;
  readonly onAnswer: (picks: PollBallot) => void;
}

async function loadQuestion(language: Language, id: string): Promise<InlineChallengeProps | null> {
  const { challenge, variant } = challengeOfPoll(id);
  const entry = findChallenge(challenge);
  if (entry === null) return null;
  const [found] = await Promise.all([loadChallenge(entry, language), CHALLENGE_LIST_TEXTS.load(language)]);
  return { ...found, variant };
}

function PollQuestionForm({ question, look, words, undelivered, given, onAnswer }: PollQuestionFormProps) {
  const { isOpen, isShown, round, wording } = question;
  const { data: asked, failed } = useLocalizedResource(loadQuestion, question.id);
  const message = undelivered ?? (isOpen ? words.sent : words.closed);
  const shown = useProjectedRunState(wording === undefined ? null : look);
  if (wording !== undefined) {
    const voice = shown?.step?.voice;
    // If the site isn't translated into the lesson's language, show only delivery problems, in the phone's language.
    const status = voice?.isForeign ? (undelivered ?? '') : message;
    return (
      <OwnQuestion
        key={round}
        wording={wording}
        isOpen={isOpen}
        given={given}
        voice={voice}
        onAnswer={onAnswer}
        message={status}
      >
        {shown === null ? null : <PhoneStep {...shown} asked={wording.text} />}
      </OwnQuestion>
    );
  }
  if (!asked) return failed ? <LoadErrorFallback onRetry={() => window.location.reload()} /> : null;
  return <InlineChallenge {...asked} asked={{ isOpen, isShown, round, message, given, onAnswer }} />;
}

interface LookProps {
  readonly code: string;
  readonly address: string;
  readonly words: ClassPollTexts;
}

function ProjectorMirror({ code, address, words }: LookProps) {
  const shown = useProjectedRunState(address);
  const links = loadedLinkCodec();
  if (shown === null || links === null) return null;
  return (
    <>
      <PhoneStep {...shown} />
      {!shown.step?.hasNoCluster && (
        <p className="class__take">
          <a href={sandboxAddressAtInstant(shown, { room: code }, links)}>
            {shown.step?.voice?.labels['take-over'] ?? words.own}
          </a>
        </p>
      )}
    </>
  );
}

const Groups = lazyComponent<ClassRolePlayProjectorProps>(
  async () => (await import('./ClassRolePlayProjector')).ClassRolePlayProjector,
  ({ children }) => <main className="class__wait">{children}</main>,
);

interface DeskProps {
  readonly code: string;
  readonly desk: string;
}

/** Says which answers the class already holds, and offers to set them aside. */
function SittingNote({ sitting, words }: { readonly sitting: ClassSitting; readonly words: ClassPollTexts }) {
  const { number, answers, status } = sitting;
  const { earlier } = words;
  // A failure needs no message of its own, because the page warns of an outage.
  const change = (how: 'new' | 'continue') => onSingleClick(() => changeSitting(how).catch(() => undefined));
  if (answers === 0 && number === 1) return null;
  return (
    <div className="class__earlier">
      <p role="status">{answers === 0 ? earlier.started(number) : earlier.held(answers)}</p>
      {answers > 0 && (
        <p className="class__ways wrap">
          <Button onClick={change('new')}>{earlier.startNew}</Button>
          {status === 'ended' && <Button onClick={change('continue')}>{earlier.resume}</Button>}
        </p>
      )}
    </div>
  );
}

function Desk({ code, desk }: DeskProps) {
  const texts = useTexts();
  const words = useTexts(CLASS_POLL_TEXTS);
  const found = useLecturerState();
  const isMissing = useIsClassMissing();
  const [failure, setFailure] = useState<'notOpened' | 'notSaved' | null>(null);
  useEffect(() => {
    const presents = new URLSearchParams(window.location.hash).has('present');
    saveLecturerKey(desk);
    replaceUrl(lecturerPageAddress(code, desk));
    if (!presents) return;
    import('./present-lecture-file')
      .then(({ presentLectureFile }) => presentLectureFile(desk))
      .catch(() => setFailure('notOpened'));
  }, [code, desk]);
  usePageTitle(`${words.desk.title} · Raftarium`);
  const save = async () => {
    setFailure(null);
    await (await import('./answers-csv')).downloadClassAnswers(desk, { words, texts, wordings: found?.wordings });
  };
  return (
    <main className="class__desk">
      <PageHeading>{words.desk.title}</PageHeading>
      {found === null ? (
        <p role="status">{isMissing ? words.desk.missing : words.desk.connecting}</p>
      ) : (
        <>
          <p>{words.desk.join}</p>
          <QrCode text={found.address} tooLong="" />
          <p className="class__address">{displayUrl(found.address)}</p>
          <p role="status">{found.outage === null ? words.desk.phones(found.phones) : null}</p>
        </>
      )}
      <div className="class__sitting">
        {found?.outage === null && <SittingNote sitting={found.sitting} words={words} />}
        <p>{words.desk.begin}</p>
      </div>
      <p className="class__ways wrap">
        <a className="button button--primary" href="#teach">
          {words.desk.lectures}
        </a>
        <a className="button" href={lecturerPageAddress(code, desk, true)}>
          {words.groups.begin}
        </a>
        <Button onClick={() => save().catch(() => setFailure('notSaved'))}>{words.desk.save}</Button>
      </p>
      {failure === null ? null : <p role="alert">{words.desk[failure]}</p>}
      <ClassConnectionWarning />
    </main>
  );
}
