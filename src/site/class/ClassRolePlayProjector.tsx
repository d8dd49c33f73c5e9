/** The projector's view during a role-play, in which each group of students plays one server of a cluster. */
import { subscribeToNothing } from '../../ui/useStoreSelector';
import '../../activities/chapter/chapter.css';
import '../../activities/challenge/challenges.css';
import '../../activities/level/level.css';
import '../../presenting/class-poll.css';
import { useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { LastLevelDecision } from '../../activities/level/ClassDecision';
import { decisionAnswerText, decisionPromptContent } from '../../activities/level/decision-texts';
import { CLASS_POLL_TEXTS, LEVEL_TEXTS, useTexts } from '../../i18n';
import { ClassConnectionWarning } from '../../presenting/ClassConnectionWarning';
import { mirrorToPhones, type ProjectedRunState, parseProjectedRunState } from '../../presenting/phone-mirroring';
import { type PhoneOwnership, usePhoneOwnership } from '../../presenting/phone-ownership';
import type { PhoneDisplayState } from '../../presenting/sync/class-messages';
import {
  changeSitting,
  displayUrl,
  lecturerPageAddress,
  saveLecturerKey,
  sendPhoneDisplayState,
  useIsClassMissing,
  useLecturerState,
} from '../../presenting/sync/lecturer-client';
import { type AppStore, useAppStore } from '../../store';
import { replaceUrl } from '../../store/address/url-writer';
import { Button, onSingleClick } from '../../ui';
import { useLatest } from '../../ui/useLatest';
import { PageHeading } from '../../views/layout/PageHeading';
import { EditorAndClusterLayout } from '../activity/EditorAndClusterLayout';
import { BackToListLink } from '../shell/BackToListLink';
import { currentHistoryEntry } from '../shell/useScrollRestoration';
import { type ClassRolePlay, createClassRolePlay, pollPrefixOf } from './class-role-play';

const SERVERS = 5;

/** Where the instructor left each history entry's role-play, so that Back and Forward resume it. */
const leftAt = new Map<string, ProjectedRunState>();

export interface ClassRolePlayProjectorProps {
  readonly className: string;
  readonly code: string;
  readonly desk: string;
}

export function ClassRolePlayProjector({ className, code, desk }: ClassRolePlayProjectorProps) {
  const store = useAppStore();
  const words = useTexts(CLASS_POLL_TEXTS);
  const [rolePlay, setRolePlay] = useState<ClassRolePlay | null>(null);
  const found = useLecturerState();
  const isMissing = useIsClassMissing();
  const phones = usePhoneOwnership(found !== null);
  const hasPhones = useLatest(phones.owner === 'here');
  const players = useLatest((found?.groups ?? []).flatMap((size, i) => (size > 0 ? [i + 1] : [])));
  useEffect(() => {
    saveLecturerKey(desk);
    replaceUrl(lecturerPageAddress(code, desk, true));
    document.title = `${words.groups.title} · Raftarium`;
  }, [code, desk, words]);
  /** The state of the class when the page opened, to resume after a reload. */
  const [first, setFirst] = useState<PhoneDisplayState | null>(null);
  if (first === null && found) setFirst(found.steering);
  useEffect(() => {
    if (first === null) return;
    let created: ClassRolePlay | null = null;
    const entry = currentHistoryEntry();
    let isOver = false;
    const begin = async () => {
      const { groups, look = null } = first;
      const before = groups === undefined || look === null ? null : await parseProjectedRunState(look);
      if (isOver) return;
      store.setAuto(true);
      created = createClassRolePlay(store, () => players.current, leftAt.get(entry) ?? before);
      setRolePlay(created);
    };
    begin().catch(() => undefined);
    return () => {
      isOver = true;
      if (created !== null) leftAt.set(entry, { run: store.getState().session.run, time: store.time() });
      created?.dispose();
      if (hasPhones.current) sendPhoneDisplayState({ question: null, look: null }).catch(() => undefined);
    };
  }, [store, first]);
  const isAsking = useSyncExternalStore(rolePlay?.subscribe ?? subscribeToNothing, () => rolePlay?.state().due != null);
  return (
    <EditorAndClusterLayout
      className={`${className} groups-desk`}
      page="class"
      title={words.groups.title}
      isAsking={isAsking}
    >
      <p className="quiet">
        <BackToListLink href={lecturerPageAddress(code, desk)}>{words.desk.title}</BackToListLink>
      </p>
      {rolePlay !== null ? (
        <Turn rolePlay={rolePlay} store={store} openPoll={first?.question?.id} phones={phones} />
      ) : first ? null : (
        <p role="status">{isMissing ? words.desk.missing : words.desk.connecting}</p>
      )}
      <ClassConnectionWarning phones={phones} />
    </EditorAndClusterLayout>
  );
}

interface TurnProps {
  readonly rolePlay: ClassRolePlay;
  readonly store: AppStore;
  /** The ID of the poll that was open when the page loaded. Resuming it keeps its votes. */
  readonly openPoll: string | undefined;
  readonly phones: PhoneOwnership;
}

/** Shows which group is being asked, how many have answered, and the last decision. */
function Turn({ rolePlay, store, openPoll, phones }: TurnProps) {
  const texts = useTexts();
  const words = useTexts(CLASS_POLL_TEXTS);
  const levels = useTexts(LEVEL_TEXTS);
  const desk = useLecturerState();
  const { isStarted, due, last } = useSyncExternalStore(rolePlay.subscribe, rolePlay.state);
  const resumable = useRef(openPoll);
  const id = useMemo(() => {
    if (due === null) return null;
    const decision = pollPrefixOf(due);
    // The time makes the ID unique, so that a decision that is asked again gets a new poll.
    return resumable.current?.startsWith(decision) ? resumable.current : `${decision}${Date.now()}.1`;
  }, [due]);
  useEffect(() => {
    if (id !== null) resumable.current = undefined;
  }, [id]);
  const isReachable = desk?.outage === null && phones.owner === 'here';
  useEffect(() => {
    if (!isReachable) return undefined;
    const question =
      due === null || id === null
        ? null
        : { id, parts: [due.choices.length], round: 1, isOpen: true, isShown: false, server: due.by };
    return mirrorToPhones(store, { question, groups: SERVERS });
  }, [due, id, store, isReachable]);
  const connected = due === null ? 0 : (desk?.groups[due.by - 1] ?? 0);
  // A phone that reloads or sleeps still counts, or the vote would end without its answer.
  const [group, setGroup] = useState({ id, size: connected });
  if (group.id !== id || group.size < connected) setGroup({ id, size: connected });
  const { size } = group;
  const { answered = 0, tally = [] } = desk?.votes[id ?? '']?.at(-1) ?? {};
  const counts = tally[0] ?? [];
  const chosen = counts.indexOf(Math.max(...counts));
  const isDone = due !== null && answered > 0 && answered >= size;
  useEffect(() => {
    if (isDone) rolePlay.decide(chosen);
  }, [isDone, chosen, rolePlay]);
  if (!isStarted) {
    const sizes = desk?.groups.slice(0, SERVERS) ?? [];
    const start = async () => {
      // Keeps these students' answers apart from those of an earlier audience.
      if (desk?.sitting.status === 'ended') await changeSitting('new').catch(() => undefined);
      phones.take();
      rolePlay.start();
    };
    return (
      <>
        <PageHeading className="challenge__ask voice">{words.groups.title}</PageHeading>
        <p>{words.groups.join}</p>
        {desk === null ? null : <p className="class__address">{displayUrl(desk.address)}</p>}
        <ul className="flow">
          {sizes.map((count, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: servers keep their places.
            <li key={i}>{texts.common.labeled(texts.common.server(i + 1), words.groups.size(count))}</li>
          ))}
        </ul>
        <Button variant="primary" onClick={start}>
          {words.groups.start}
        </Button>
      </>
    );
  }
  return (
    <>
      <PageHeading className="challenge__ask voice" aria-live="polite">
        {due === null
          ? words.groups.playing
          : texts.common.labeled(texts.common.server(due.by), decisionPromptContent(due, levels, texts).question)}
      </PageHeading>
      {due === null ? (
        <p>{words.groups.playingAbout}</p>
      ) : (
        <div className="class-poll__acts wrap">
          <output>{words.answered(answered, size)}</output>
          <Button onClick={onSingleClick(() => rolePlay.decide(answered > 0 ? chosen : null))}>
            {answered > 0 ? words.groups.decide : words.groups.skip}
          </Button>
        </div>
      )}
      {last === null ? null : due !== null ? (
        // No reason is shown, since the next group often has the same question. The group that decided sees it on its
        // phones.
        <p role="status">{words.groups.earlier(last.due.by, last.isRight)}</p>
      ) : (
        <LastLevelDecision
          {...last}
          text={words.groups.did(last.due.by, decisionAnswerText(last.due, last.answer, levels))}
        />
      )}
    </>
  );
}
