import { useCallback, useEffect, useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { POINTER_TEXTS, useTexts } from '../../i18n';
import type { ProposalId } from '../../i18n/situation-text-params';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { Button } from '../../ui';
import { isReadyForProposals, PROPOSALS, rehearse } from '../../views/raft/proposals';
import { useSituation } from '../../views/why/useSituation';
import { hasSeenHowToCut } from './how-to-cut';
import { RulesOffer } from './RulesOffer';
import { useVariablesOffer } from './useVariablesOffer';

const IDS = Object.keys(PROPOSALS) as ProposalId[];

/** How long the cluster must be calm before a suggestion appears, in real milliseconds. */
const CALM_FOR = 3000;

/** The suggestions that the reader has tried, or whose situation came up anyway, since the page loaded. */
const tried = new Set<ProposalId>();

export interface ProposalProps {
  /**
   * Called with a sentence about what the experiment showed, or with null when there's none, such as after the reader
   * acts again.
   */
  readonly onFinding: (finding: string | null) => void;
  /** Explains how to draw a partition. Left out where the picture can't be drawn on. */
  readonly onDraw?: () => void;
}

/** The buttons after the caption: a look back at the run, and something to try next. */
export function Proposal(props: ProposalProps) {
  const [isExperimenting, setExperimenting] = useState(false);
  const variables = useVariablesOffer();
  return (
    <>
      {variables ?? (!isExperimenting && <RulesOffer />)}
      <Experiment {...props} onRunning={setExperimenting} />
    </>
  );
}

/** A button that proposes what to try next, once the cluster has been healthy and calm for a while. */
function Experiment({ onFinding, onDraw, onRunning }: ProposalProps & { readonly onRunning: (is: boolean) => void }) {
  const store = useAppStore();
  const { app, common } = useTexts();
  const { proposals } = useTexts(POINTER_TEXTS);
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
  useEffect(() => onRunning(phase !== 'none'), [phase, onRunning]);
  const isCalm = useFrameSelector(isReadyForProposals) && type === 'heartbeats' && phase !== 'running';
  const [calmRun, setCalmRun] = useState<unknown>(null);
  useEffect(() => {
    if (!isCalm) return setCalmRun(null);
    const timer = setTimeout(() => setCalmRun(run), CALM_FOR);
    return () => clearTimeout(timer);
  }, [isCalm, run]);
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
    const planned = rehearse(id, session.trace, store.time(), (actions) => {
      store.actTogether(actions);
      return store.getState().session.trace;
    });
    store.amend(planned.run);
    setPlan({ ...planned, id });
    if (playback.playing) store.play();
    else store.playTo({ until: planned.end });
  };
  return <Button onClick={begin}>{proposals[id][0]}</Button>;
}
