import { useCallback, useState } from 'react';
import { counterexampleScenarioIdFor } from '../../content/scenario-registry';
import { LINE_SWITCHES } from '../../engine/listing/line-switches';
import type { RaftOptions } from '../../engine/raft';
import type { Frame } from '../../engine/trace/frame-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { canShowAlgorithm, useAppState, useAppStore, useFrameSelector } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import { scenarioAddress } from '../../store/route';
import { Button, Checkbox, scrollIntoViewRef } from '../../ui';
import { panelsMentionedIn } from '../../views/panels-mentioned-in-text';
import { useCurrentClimaxTexts } from '../../views/useCurrentClimaxTexts';
import type { ViolationSearchProps } from '../violation-search/ViolationSearch';
import { RuleCost } from './RuleCost';

/** Searches for a safety violation by simulating many clusters in web workers. */
const PromiseSearch = lazyComponent<ViolationSearchProps>(
  async () => (await import('../violation-search/ViolationSearch')).ViolationSearch,
  () => null,
);

/**
 * All rules of the protocol that can be disabled, with what breaks without them. Opens at the rule that a task names,
 * or at a disabled one.
 */
export function RulesPanel({ onClose }: { readonly onClose: () => void }) {
  const store = useAppStore();
  const { rules: words, switches } = useTexts(DIALOG_TEXTS);
  const { common, actions } = useTexts();
  const { id: protocol, switches: all, topics = { all } } = useAppState(({ session }) => session.trace.kit);
  const code = useAppState(({ session }) => session.run.config.code);
  const off = useFrameSelector(useCallback((frame: Frame) => frame.options.off, []));
  const fresh = () => {
    const { options, servers } = store.frame();
    store.newCluster(servers.length, null, { options: options as RaftOptions });
    onClose();
  };
  const climax = useCurrentClimaxTexts();
  const task = useAppState(({ view }) => view.task) ?? climax?.tries ?? '';
  const [first] = useState(() => all.find((id) => task.includes(switches[id].name)) ?? off[0]);
  const isInvited = panelsMentionedIn(climax?.tries ?? '', actions).includes('rules');
  const leaveOut = (rules: readonly string[]) => store.setDisabledRules(rules, isInvited);
  const known = off.map((id) => {
    const scenario = counterexampleScenarioIdFor(protocol, id);
    return scenario === undefined ? null : (
      <a key={id} href={scenarioAddress(scenario)} onClick={onClose}>
        {words.shortestOf(switches[id].name)}
      </a>
    );
  });
  const ruleRow = (id: string) => (
    <div key={id} ref={id === first ? scrollIntoViewRef : undefined}>
      <Rule
        id={id}
        on={!off.includes(id)}
        onChange={(on) => leaveOut(all.filter((one) => (one === id ? !on : off.includes(one))))}
      />
      <RuleFoot id={id} scenario={counterexampleScenarioIdFor(protocol, id)} onClose={onClose} />
    </div>
  );
  const lineRules: readonly string[] = useAppState(canShowAlgorithm) ? Object.values(LINE_SWITCHES).flat() : [];
  const groups = Object.entries(topics)
    .map(([topic, rules]) => ({ topic, rules: rules.filter((id) => !lineRules.includes(id)) }))
    .filter(({ rules }) => rules.length > 0);
  const openAlgorithm = () => {
    store.showSideView('algorithm');
    onClose();
  };
  // User-written protocols have their own violation search, next to the code editor.
  const search =
    code === undefined ? (
      <>
        <p>{words.search.intro}</p>
        <PromiseSearch key={off.join()} off={off} known={known} onClose={onClose} />
      </>
    ) : null;
  if (all.length === 0) {
    return (
      <div className="panel-stack">
        <p>{words.intro}</p>
        {search}
      </div>
    );
  }
  return (
    <div className="panel-stack">
      <p>{words.intro}</p>
      <p className={off.length > 0 ? 'warning' : undefined} role="status">
        {words.count(off.length, all.length)} {common.list(off.map((id) => switches[id].name))}
      </p>
      <div className="wrap">
        <Button disabled={off.length === 0} onClick={() => leaveOut([])}>
          {words.allOn}
        </Button>
        <Button disabled={off.length === 0} onClick={fresh}>
          {words.fresh}
        </Button>
      </div>
      {lineRules.length > 0 && (
        <div className="field-group sections">
          <p>{words.inAlgorithm}</p>
          <div>
            <Button onClick={openAlgorithm}>{words.openAlgorithm}</Button>
          </div>
          <details open={lineRules.includes(first)}>
            <summary>{words.lineRules}</summary>
            {lineRules.map(ruleRow)}
          </details>
        </div>
      )}
      {groups.map(({ topic, rules }) => (
        <fieldset key={topic} className="field-group sections">
          {topic in words.topics ? <legend className="field-group__label">{words.topics[topic]}</legend> : null}
          {topic in words.about ? <p>{words.about[topic]}</p> : null}
          {rules.map(ruleRow)}
        </fieldset>
      ))}
      {search}
    </div>
  );
}

interface RuleProps {
  readonly id: string;
  readonly on: boolean;
  readonly onChange: (on: boolean) => void;
}

function Rule({ id, on, onChange }: RuleProps) {
  const { rules: words, switches } = useTexts(DIALOG_TEXTS);
  const { name, says, breaks } = switches[id];
  return (
    <Checkbox label={name} checked={on} onChange={onChange}>
      {says} <span className={on ? undefined : 'rule-broken'}>{words.breaks(breaks)}</span>
    </Checkbox>
  );
}

interface RuleFootProps {
  readonly id: string;
  readonly scenario: string | undefined;
  readonly onClose: () => void;
}

/**
 * A link to the rule's counterexample, if it has one. A liveness rule gets a measurement of what turning it off costs.
 */
function RuleFoot({ id, scenario, onClose }: RuleFootProps) {
  const { rules: words, switches } = useTexts(DIALOG_TEXTS);
  const { name } = switches[id];
  return (
    <div className="rule-foot">
      {scenario === undefined ? null : (
        <a
          className="button button--plain"
          href={scenarioAddress(scenario)}
          aria-label={words.shortestOf(name)}
          onClick={onClose}
        >
          {words.shortest}
        </a>
      )}
      <RuleCost rule={id} name={name} />
    </div>
  );
}
