import { useEffect, useMemo, useState } from 'react';
import { showStage } from '../../activities/code-editor/CodeExercise';
import { UserCodeConsole } from '../../activities/code-editor/UserCodeConsole';
import { useCodeRun } from '../../activities/code-editor/useCodeRun';
import { userCodeWorkerFaultOf } from '../../activities/code-editor/user-code-worker';
import { useRulePath } from '../../activities/progress/useRulePath';
import {
  allowUserCode,
  isUserCodeAllowed,
  type UserProtocolFault,
  useProtocolDraft,
  userProtocolStore,
} from '../../activities/user-protocol/draft-and-consent';
import { validateProtocolFuzzResult } from '../../activities/user-protocol/validate-worker-output';
import { consoleOutputIn, recordedCallsOf } from '../../engine/protocols/user-defined/recorded-call-cache';
import { compressUserCode, decompressUserCode } from '../../engine/share/compress-text';
import { decodeFile } from '../../engine/share/decode-text';
import type { AnyRun, Microseconds } from '../../engine/sim';
import { PROTOCOL_TEXTS, USER_PROTOCOL_TEXTS, useTexts } from '../../i18n';
import { actionSentence } from '../../picture/texts/protocol-sentences';
import { useAppState, useAppStore } from '../../store';
import { navigate } from '../../store/address/url-writer';
import { LoadBoundary } from '../../store/loading/LoadBoundary';
import { practiceAddress } from '../../store/route';
import { Button, FileButton, SelectField, useStoreSelector } from '../../ui';
import { downloadBlob } from '../../ui/download';
import {
  counterexampleSentences,
  createUserProtocolRun,
  type ExampleProtocolId,
  exampleProtocolSource,
  type ProtocolFuzzResult,
  protocolErrorSentence,
  protocolFuzzSentence,
} from '../../user-code/protocols';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { EditorAndClusterLayout } from '../activity/EditorAndClusterLayout';
import { BackToListLink } from '../shell/BackToListLink';
import { copyAddress } from './CodeExercisePage';
import { LazyCodeEditor } from './LazyCodeEditor';
import { RestoreDraft } from './RestoreDraft';
import { UserProtocolApiReference } from './UserProtocolApiReference';

export interface UserProtocolPageProps {
  readonly className: string;
  /** The compressed source code from the link. */
  readonly code: string | null;
  readonly from: string | undefined;
}

const RUNS = 1000;
const SERVERS = 5;
const SEED = 11;

/** Playback starts this long before the violation, so that the reader can see it coming. */
const LEAD: Microseconds = 60_000;

type Result =
  | ProtocolFuzzResult
  | { readonly type: 'playing' }
  | { readonly type: 'changed' }
  | { readonly type: 'searching'; readonly done: number }
  | { readonly type: 'fault'; readonly fault: UserProtocolFault };

/** A user protocol: its code, the cluster that runs it, and the fuzzer. */
export function UserProtocolPage({ className, code, from }: UserProtocolPageProps) {
  const texts = useTexts(USER_PROTOCOL_TEXTS);
  const { write } = useTexts().pages;
  const list = useRulePath('code/own', from)?.skip ?? { label: write, address: practiceAddress({ kind: 'code' }) };
  const sent = useMemo(() => (code === null ? null : decompressUserCode(code)), [code]);
  const examples = (Object.keys(texts.names) as ExampleProtocolId[]).map((id) => exampleProtocolSource(texts, id));
  const draft = useProtocolDraft(exampleProtocolSource(texts, 'copying'), sent, examples);
  const { source } = draft;
  const [isKnown] = useState(
    () => !draft.needsConsent || isUserCodeAllowed(compressUserCode(source), userProtocolStore.getState()),
  );
  const { result, isCurrent, play, hunt, stop, watch, openInSandbox } = useOwnCode(source, isKnown, draft.approve);
  usePageTitle(texts.pageTitle);
  const error = result?.type === 'failed' ? result.error : result?.type === 'fault' ? result.fault : null;
  const faults = useMemo(
    () =>
      error === null || error === 'lost' || error.line === null
        ? []
        : [{ line: error.line, text: protocolErrorSentence(error, texts.errors) }],
    [error, texts],
  );
  const isBusy = result?.type === 'searching';
  return (
    <EditorAndClusterLayout className={className} title={texts.title}>
      <p className="quiet">
        <BackToListLink href={list.address}>{list.label}</BackToListLink>
      </p>
      <PageHeading className="write__ask">
        <span className="unseen">{texts.title} </span>
        {source === exampleProtocolSource(texts, 'copying') ? texts.ask : texts.askAny}
      </PageHeading>
      {draft.needsConsent ? <p role="status">{texts.fromLink}</p> : null}
      {code !== null && sent === null ? <p role="status">{texts.unread}</p> : null}
      <div className="wrap">
        <Button variant="primary" onClick={isBusy ? stop : hunt}>
          {isBusy ? texts.stop : texts.hunt}
        </Button>
        <Button onClick={play}>{texts.play}</Button>
        <Button onClick={openInSandbox}>{texts.sandbox}</Button>
        <LoadBoundary>
          <RestoreDraft draft={draft} />
        </LoadBoundary>
      </div>
      <Outcome result={result} onWatch={watch} />
      <LazyCodeEditor
        label={texts.editor}
        hint={texts.leave}
        source={source}
        onChange={draft.edit}
        fields={{ ...texts.tools, ...texts.given }}
        syntaxError={texts.errors.syntax}
        faults={faults}
      />
      {isCurrent && <OwnConsole />}
      <Files source={source} onOpen={draft.replace} />
      <UserProtocolApiReference />
    </EditorAndClusterLayout>
  );
}

/** Opens runs of the code on stage, and fuzzes it with a thousand random runs. */
function useOwnCode(source: string, isTrusted: boolean, onRun: () => void) {
  const store = useAppStore();
  const { result, setResult, ran, setRan, thread, search, stop } = useCodeRun<Result>(source);
  const isCurrent = ran === source;
  const fault = useStoreSelector(userProtocolStore, (state) => state.fault);

  const open = (run: AnyRun, from: Microseconds) => {
    store.openRun(run, from);
    store.play();
  };
  const allow = () => {
    onRun();
    return allowUserCode(source);
  };
  const openNew = (code: string) => open(createUserProtocolRun({ source, code }, SEED, SERVERS), 0);

  const play = () => {
    stop();
    setRan(source);
    setResult({ type: 'playing' });
    openNew(allow());
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: once, when the page opens.
  useEffect(() => {
    store.setAuto(true);
    if (isTrusted) play();
    else store.openRun(createUserProtocolRun({ source, code: compressUserCode(source) }, SEED, SERVERS), 0);
  }, []);

  const watch = (found: Result) => {
    showStage();
    if (found.type === 'broken') open(found.run, Math.max(0, found.at - LEAD));
    if (found.type === 'silent') open(found.run, 0);
  };
  const hunt = () => {
    setRan(source);
    const code = allow();
    // Close the panel, which may still show a violation from an earlier version of the code.
    store.showPanel(null);
    store.openRun(createUserProtocolRun({ source, code }, SEED, SERVERS), 0);
    setResult({ type: 'searching', done: 0 });
    const job = thread.start('fuzzUserProtocol', [{ source, code, seed: 1, runs: RUNS }], {
      watch: (done) => setResult({ type: 'searching', done }),
    });
    search.current = job;
    job.result
      .then(([told]) => {
        const found = validateProtocolFuzzResult(told, code);
        search.current = null;
        setResult(found);
        if (found.type === 'broken' || found.type === 'silent') watch(found);
        else if (found.type === 'right') openNew(code);
      })
      .catch((error: Error) => {
        if (error.name !== 'Canceled') setResult({ type: 'fault', fault: userCodeWorkerFaultOf(error) });
      });
  };
  const playHere = () => {
    play();
    showStage();
  };
  const openInSandbox = async () => {
    if (!isCurrent) play();
    allow();
    navigate(await store.link());
  };
  const latest: Result | null = fault === null ? result : { type: 'fault', fault };
  const outdated: Result | null = ran === null ? null : { type: 'changed' };
  return { result: isCurrent ? latest : outdated, isCurrent, openInSandbox, play: playHere, hunt, stop, watch };
}

function Outcome({ result, onWatch }: { readonly result: Result | null; readonly onWatch: (found: Result) => void }) {
  const texts = useTexts(USER_PROTOCOL_TEXTS);
  const words = useTexts(PROTOCOL_TEXTS);

  const isBad = result !== null && !['playing', 'changed', 'searching', 'right'].includes(result.type);
  return (
    <div className={`write__outcome ${result === null ? 'is-empty' : isBad ? 'is-broken' : ''}`} role="status">
      {result === null ? null : <p>{sentenceOf(result)}</p>}
      {result?.type === 'broken' ? (
        <p>
          {texts.because(
            result.server,
            counterexampleSentences(result.run, (action) => actionSentence(words, action), texts),
            result.change,
          )}
        </p>
      ) : null}
      {result?.type === 'broken' || result?.type === 'silent' ? (
        <div className="wrap">
          <Button onClick={() => onWatch(result)}>{texts.watch}</Button>
        </div>
      ) : null}
    </div>
  );

  function sentenceOf(found: Result): string {
    switch (found.type) {
      case 'playing':
      case 'changed':
        return texts[found.type];
      case 'searching':
        return texts.searching(found.done, RUNS);
      case 'fault':
        return found.fault === 'lost' ? texts.lost : protocolErrorSentence(found.fault, texts.errors);
      default:
        return protocolFuzzSentence(found, texts);
    }
  }
}

function OwnConsole() {
  const texts = useTexts(USER_PROTOCOL_TEXTS);
  const told = useAppState(({ session }) => recordedCallsOf(session.run).recording);
  const lines = useMemo(() => consoleOutputIn(told), [told]);
  return <UserCodeConsole label={texts.console} lines={lines} />;
}

interface FilesProps {
  readonly source: string;
  readonly onOpen: (source: string) => void;
}

/** The controls for loading an example protocol and for sharing, saving, and opening the code. */
function Files({ source, onOpen }: FilesProps) {
  const texts = useTexts(USER_PROTOCOL_TEXTS);
  const { notText } = useTexts().app;
  const [shared, setShared] = useState<string | null>(null);
  const [isRefused, setRefused] = useState(false);
  const open = async (file: File) => {
    const text = await decodeFile(file);
    setRefused(text === null);
    if (text !== null) onOpen(text);
  };
  const share = () => copyAddress(`#write=own&code=${compressUserCode(source)}`, () => setShared(source));
  const ids = Object.keys(texts.names) as ExampleProtocolId[];
  const example = ids.find((id) => exampleProtocolSource(texts, id) === source) ?? '';
  const choices = [
    ...(example === '' ? [{ value: '' as const, label: texts.examples }] : []),
    ...ids.map((value) => ({ value, label: texts.names[value] })),
  ];
  return (
    <div className="wrap">
      <SelectField
        quiet
        label={texts.examples}
        value={example}
        choices={choices}
        onChange={(id) => id !== '' && onOpen(exampleProtocolSource(texts, id))}
      />
      <Button onClick={share}>{shared === source ? texts.shared : texts.share}</Button>
      <Button onClick={() => downloadBlob(new Blob([source], { type: 'text/javascript' }), 'my-protocol.js')}>
        {texts.save}
      </Button>
      <FileButton accept=".js,.mjs,.txt" onFile={open}>
        {texts.open}
      </FileButton>
      {isRefused && <span role="alert">{notText}</span>}
    </div>
  );
}
