import { useCallback, useEffect, useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { ableLeaderOf, leadersOf } from '../../engine/trace/reach';
import type { Trace } from '../../engine/trace/trace-types';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import type { ProposalId } from '../../i18n/situation-text-params';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { Button } from '../../ui';
import { isReadyForProposals, PROPOSALS, rehearse } from '../../views/raft/proposals';
import { useSituation } from '../../views/why/useSituation';
import { hasSeenHowToCut } from './how-to-cut';

const IDS = Object.keys(PROPOSALS) as ProposalId[];

/** How long the cluster must be calm before a suggestion appears, in real milliseconds. */
const CALM_FOR = 3000;

/** The suggestions that the reader has tried, or whose situation came up anyway, since the page loaded. */
const tried = new Set<ProposalId>();

const FAULTS: readonly string[] = ['crash', 'partition', 'isolate', 'cut'];

const RECOVERIES: readonly string[] = ['leader', 'heal', 'restart'];

/** Whether the cluster has come through a failure and has one working leader again. */
function hasRecovered({ run, marks }: Trace, frame: Frame): boolean {
  const fault = run.actions.find(({ action }) => FAULTS.includes(action.type));
  if (fault === undefined || leadersOf(frame).length !== 1 || ableLeaderOf(frame) === undefined) return false;
  return marks.some(({ type, at }) => at > fault.at && at <= frame.time && RECOVERIES.includes(type));
}

let hasEverOpenedRules = false;

function useHasOpenedRules(): boolean {
  const isOpen = useAppState(({ view }) => view.panel === 'rules');
  useEffect(() => {
    hasEverOpenedRules ||= isOpen;
  }, [isOpen]);
  return hasEverOpenedRules || isOpen;
}

export interface ProposalProps {
  /**
   * Called with a sentence about what the experiment showed, or with null when there's none, such as after the reader
   * acts again.
   */
  readonly onFinding: (finding: string | null) => void;
  /** Explains how to draw a partition. Left out where the picture can't be drawn on. */
  readonly onDraw?: () => void;
}

/** A button that proposes what to try next, once the cluster has been healthy and calm for a while. */
export function Proposal({ onFinding, onDraw }: ProposalProps) {
  const store = useAppStore();
  const { app, common } = useTexts();
  const { proposals } = useTexts(EXPLANATION_TEXTS);
  const run = useAppState(({ session }) => session.run);
  const situation = useSituation()?.situation;
  const type = situation?.type === 'trouble' ? situation.cause : situation?.type;
  const [plan, setPlan] = useState<(ReturnType<typeof rehearse> & { readonly id: ProposalId }) | null>(null);
  const phase = useFrameSelector(
    useCallback(
      ({ time }: Frame) => {
        if (plan?.run !== run) return 'none';
        return time < plan.end ? 'running' : 'found';
      },
      [plan, run],
    ),
  );
  const finding = phase === 'found' && plan?.server ? proposals[plan.id][1](common.server(plan.server)) : null;
  useEffect(() => {
    onFinding(finding);
    return () => onFinding(null);
  }, [finding, onFinding]);
  useEffect(() => {
    if (phase === 'none') for (const id of IDS) if (PROPOSALS[id].shows === type) tried.add(id);
  }, [type, phase]);
  const isCalm = useFrameSelector(isReadyForProposals) && type === 'heartbeats' && phase !== 'running';
  const [calmRun, setCalmRun] = useState<unknown>(null);
  useEffect(() => {
    if (!isCalm) return setCalmRun(null);
    const timer = setTimeout(() => setCalmRun(run), CALM_FOR);
    return () => clearTimeout(timer);
  }, [isCalm, run]);
  const hasOpenedRules = useHasOpenedRules();
  const trace = useAppState(({ session }) => session.trace);
  const asksAboutRules = useFrameSelector(
    useCallback(
      (frame: Frame) => !hasOpenedRules && plan?.run !== run && hasRecovered(trace, frame),
      [hasOpenedRules, plan, run, trace],
    ),
  );
  if (asksAboutRules && situation !== undefined)
    return (
      <Button aria-haspopup="dialog" onClick={() => store.showPanel('rules')}>
        {proposals.rules}
      </Button>
    );
  if (!isCalm || calmRun !== run || (run.config.groups ?? 1) > 1) return null;
  if (onDraw && tried.has('cutLeader') && !hasSeenHowToCut()) return <Button onClick={onDraw}>{app.few.draw}</Button>;
  const id = IDS.find((one) => !tried.has(one));
  if (id === undefined)
    return (
      <a className="button button--outline" href="#puzzle=two-votes">
        {proposals.puzzles}
      </a>
    );
  const begin = () => {
    tried.add(id);
    const { session, playback } = store.getState();
    store.hold();
    const planned = rehearse(id, session.trace, store.time(), (action) => {
      store.act(action);
      return store.getState().session.trace;
    });
    store.amend(planned.run);
    setPlan({ ...planned, id });
    if (playback.playing) store.play();
    else store.playTo({ until: planned.end });
  };
  return <Button onClick={begin}>{proposals[id][0]}</Button>;
}
