import './branches.css';
import { type ReactNode, useMemo, useRef } from 'react';
import type { AnyTransition } from '../../engine/sim';
import { type DifferingServerField, type ServerDifference, serverDifferences } from '../../engine/trace/compare-runs';
import type { Frame } from '../../engine/trace/frame-types';
import { transitionAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { EXPLANATION_TEXTS, PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { LogTable } from '../../picture/logs/LogTable';
import { longestLogIndex } from '../../picture/logs/log-table-layout';
import type { FrameSource } from '../../picture/stage/stage-types';
import type { StageView } from '../../picture/stage/stage-view';
import { latestViolationAt, useAppState, useAppStore } from '../../store';
import { useThrottledFrame } from '../../store/playback/synced-frame-source';
import { Button, Icon, IconButton, useSize } from '../../ui';
import { useNarrator } from '../../views/explain/load-narrator';
import { RunStage } from '../../views/RunStage';
import { ViolationBadge } from '../../views/safety/ViolationBadge';
import { useStageMenu } from '../../views/useStageMenu';
import { hasSituations, narrateSituation } from '../../views/why/narrate-situation';
import { type ComparedBranch, useBranchOrder, useComparedBranch, useDivergence } from './compared-branch';
import { useBranchName } from './useBranchName';

/** Compares two branches side by side at the same time, with the differences marked. */
export function ComparePane() {
  const compared = useComparedBranch();
  return compared === null ? null : <Both compared={compared} />;
}

function Both({ compared }: { readonly compared: ComparedBranch }) {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).beside;
  const nameOf = useBranchName();
  const current = useAppState((state) => state.session.current);
  const trace = useAppState((state) => state.session.trace);
  const here = store.frames;
  const a = useThrottledFrame(here);
  const b = useThrottledFrame(compared.source);
  const differences = useMemo(() => serverDifferences(a, b), [a, b]);
  const together = useMemo(() => columnsOf(a, b, differences), [a, b, differences]);
  const goOver = () => {
    store.switchBranch(compared.branch.id);
    // Move the focus, because the focused button disappears.
    document.getElementById('stage')?.focus({ preventScroll: true });
  };
  const both = { differences, together };
  const [first, second] = useBranchOrder()(
    <Half {...both} trace={trace} source={here} frame={a} name={nameOf(current)}>
      <span className="quiet">{texts.onStage}</span>
    </Half>,
    <Half {...both} trace={compared.trace} source={compared.source} frame={b} name={nameOf(compared.branch)}>
      <Button onClick={goOver}>{texts.swap}</Button>
    </Half>,
  );
  return (
    <section id="stage" className="beside-pane" aria-label={texts.region} tabIndex={-1}>
      <Difference compared={compared} differences={differences} />
      {first}
      {second}
    </section>
  );
}

/** Both tables show the same columns, starting where the logs diverge. */
function columnsOf(a: Frame, b: Frame, differences: readonly ServerDifference[]) {
  const last = Math.max(longestLogIndex(a), longestLogIndex(b));
  // A crash resets a server's commitIndex, so differences in what's committed would always start at entry 1.
  const diverged = differences.filter(({ facets }) => facets.includes('log'));
  return { from: Math.min(last, ...diverged.map(({ entries }) => entries?.[0] ?? last)), last };
}

interface HalfProps {
  readonly trace: Trace;
  readonly source: FrameSource;
  readonly frame: Frame;
  readonly differences: readonly ServerDifference[];
  readonly name: string;
  readonly together: ReturnType<typeof columnsOf>;
  readonly children: ReactNode;
}

/** The stages leave out the logs, because the tables show them with their differences. */
const VIEW: StageView = {
  arrangement: 'ring',
  isNarrated: true,
  showsPoorLinks: true,
  without: ['logs', 'values', 'client'],
};

function Half({ trace, source, frame, differences, name, together, children }: HalfProps) {
  const store = useAppStore();
  const selection = useAppState((state) => state.view.selection);
  const violation = latestViolationAt(trace, frame.time);
  const isOnStage = source === store.frames;
  const { handlers, menu } = useStageMenu();
  const marks = differences.map(({ server }) => `differs-${server}`).join(' ');
  return (
    <section className={`beside-half ${marks}${isOnStage ? ' is-on-stage' : ''}`} aria-label={name}>
      <div className="beside-half__head">
        <h2>{name}</h2>
        {violation === null ? null : <ViolationBadge violation={violation} />}
        {children}
      </div>
      <div className="beside-half__stage">
        <RunStage
          trace={trace}
          view={VIEW}
          selection={selection}
          onSelect={store.select}
          {...(isOnStage && handlers)}
        />
      </div>
      {menu}
      <Logs trace={trace} frame={frame} differences={differences} name={name} together={together} />
      <Caption trace={trace} frame={frame} />
    </section>
  );
}

function Caption({ trace, frame }: Pick<HalfProps, 'trace' | 'frame'>) {
  const texts = useTexts(EXPLANATION_TEXTS);
  const narrator = useNarrator();
  const latest = transitionAt(trace, frame.time);
  return (
    <p className="beside-half__caption">
      {hasSituations(trace)
        ? narrateSituation(trace, frame, { texts, narrator, isOwn: false }).says
        : latest && narrator.step(trace, latest)}
    </p>
  );
}

function Logs({ trace, frame, differences, name, together }: Omit<HalfProps, 'source' | 'children'>) {
  const store = useAppStore();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const selected = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : null));
  const differingRanges = useMemo(
    () => frame.servers.map(({ id }) => differences.find(({ server }) => server === id)?.entries ?? null),
    [frame, differences],
  );
  return (
    <div ref={box} className="beside-half__logs">
      {size === null || size.width === 0 ? null : (
        <LogTable
          frame={frame}
          trace={trace}
          selected={selected}
          onSelect={(id) => store.select({ type: 'server', id })}
          width={size.width}
          height={size.height}
          differingRanges={differingRanges}
          of={name}
          together={together}
          compact
        />
      )}
    </div>
  );
}

interface DifferenceProps {
  readonly compared: ComparedBranch;
  readonly differences: readonly ServerDifference[];
}

/** Says when the branches diverge and how they differ at the play head. */
function Difference({ compared, differences }: DifferenceProps) {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).beside;
  const nameOf = useBranchName();
  const trace = useAppState((state) => state.session.trace);
  const current = useAppState((state) => state.session.current);
  const { found, until, isLooking } = useDivergence(trace, compared);
  const narrator = useNarrator();
  /** Describes what happened in one of the branches. */
  const say = (of: Trace, transition: AnyTransition | null = null): string =>
    transition === null ? texts.nothing : narrator.step(of, transition);
  const [here, there] = [say(trace, found?.a), say(compared.trace, found?.b)];
  const [first, second] = useBranchOrder()(
    <BranchEvent name={nameOf(current)} text={here} />,
    <BranchEvent name={nameOf(compared.branch)} text={there} />,
  );
  return (
    <div className="beside-words">
      {found === null ? (
        <p className="beside-words__same">{isLooking ? texts.looking(until) : texts.sameAll(until)}</p>
      ) : (
        <>
          <div className="beside-words__first">
            <strong>{texts.first(found.at)}</strong>
            <Button
              onClick={() => {
                store.pause();
                store.seek(found.at);
              }}
            >
              {texts.go}
            </Button>
          </div>
          <ul>
            {here === there ? (
              <li>{texts.alike(here)}</li>
            ) : (
              <>
                {first}
                {second}
              </>
            )}
          </ul>
        </>
      )}
      <div className="beside-words__now" role="status">
        <p>{texts.differ(differences.map(({ server }) => server))}</p>
        <ul>
          {byFacet(differences).map(({ facet, servers }) => (
            <li key={facet}>{texts.facet(facet && texts.facets[facet], servers)}</li>
          ))}
        </ul>
      </div>
      <IconButton label={texts.leave} tip="end" icon={<Icon name="close" />} onClick={() => store.compareWith(null)} />
    </div>
  );
}

const FACETS: readonly (DifferingServerField | null)[] = ['role', 'term', 'vote', 'log', 'commit', 'status', null];

/** What differs, and on which servers. */
function byFacet(differences: readonly ServerDifference[]) {
  return FACETS.map((facet) => ({
    facet,
    servers: differences
      .filter(({ facets }) => (facet === null ? facets.length === 0 : facets.includes(facet)))
      .map(({ server }) => server),
  })).filter(({ servers }) => servers.length > 0);
}

function BranchEvent({ name, text }: { readonly name: string; readonly text: string }) {
  const { labeled } = useTexts().common;
  return (
    <li>
      <em>{labeled(name, '')}</em>
      {text}
    </li>
  );
}
