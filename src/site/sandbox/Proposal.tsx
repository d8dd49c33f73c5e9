import { type ComponentProps, useCallback, useEffect, useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { POINTER_TEXTS, useTexts } from '../../i18n';
import type { ProposalId } from '../../i18n/situation-text-params';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { Button } from '../../ui';
import { hasRecovered, isReadyForProposals, PROPOSALS, rehearse } from '../../views/raft/proposals';
import { focusStageWhenRemoved } from '../../views/StagePane';
import { hasSituations } from '../../views/why/narrate-situation';
import { useSituation } from '../../views/why/useSituation';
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
}

type Offer = ComponentProps<typeof Button>;

/** One button for what to do next: watch a repair, look back at the run, or try an experiment. */
export function Proposal({ onFinding }: ProposalProps) {
  const store = useAppStore();
  const { proposals } = useTexts(POINTER_TEXTS);
  const { run, trace } = useAppState(({ session }) => session);
  const variables = useVariablesOffer();
  const { experiment, phase } = useExperiment(onFinding);
  const isRecovered = useFrameSelector(useCallback((frame: Frame) => hasRecovered(trace, frame), [trace]));
  const [askedAbout, setAskedAbout] = useState<typeof run | null>(null);
  const showRules = () => {
    setAskedAbout(run);
    store.showPanel('rules');
  };
  const rules: Offer | null =
    isRecovered && hasSituations(trace) && (phase === 'unused' || phase === 'none')
      ? { 'aria-haspopup': 'dialog', onClick: showRules, children: proposals.rules }
      : null;
  // The question about the reader's own run comes first, until they've moved on from it or taken up the experiments.
  const isRulesFirst = phase === 'unused' && (askedAbout ?? run) === run;
  const offer = variables ?? (isRulesFirst ? (rules ?? experiment) : (experiment ?? rules));
  return offer && <Button key={variables ? 'variables' : 'next'} ref={focusStageWhenRemoved} {...offer} />;
}

/** Proposes what to try next, once the cluster has been healthy and calm for a while. */
function useExperiment(onFinding: ProposalProps['onFinding']) {
  const store = useAppStore();
  const { common } = useTexts();
  const { proposals } = useTexts(POINTER_TEXTS);
  const run = useAppState(({ session }) => session.run);
  const situation = useSituation()?.situation;
  const type = situation?.type === 'trouble' ? situation.cause : situation?.type;
  const [plan, setPlan] = useState<(ReturnType<typeof rehearse> & { readonly id: ProposalId }) | null>(null);
  const phase = useFrameSelector(
    useCallback(
      ({ time }: Frame) => {
        if (plan === null) return 'unused';
        if (plan.run !== run) return 'none';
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
    if (plan?.run !== run) for (const id of IDS) if (PROPOSALS[id].shows === type) tried.add(id);
  }, [type, plan, run]);
  const isCalm = useFrameSelector(isReadyForProposals) && type === 'heartbeats' && phase !== 'running';
  const [calmRun, setCalmRun] = useState<unknown>(null);
  useEffect(() => {
    if (!isCalm) return setCalmRun(null);
    const timer = setTimeout(() => setCalmRun(run), CALM_FOR);
    return () => clearTimeout(timer);
  }, [isCalm, run]);
  const id = IDS.find((one) => !tried.has(one));
  if (!isCalm || calmRun !== run || (run.config.groups ?? 1) > 1 || id === undefined)
    return { phase, experiment: null };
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
  return { phase, experiment: { onClick: begin, children: proposals[id][0] } };
}
