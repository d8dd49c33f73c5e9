import { useCallback, useState } from 'react';
import { ruleOfExercise } from '../../content/practice-rules';
import { counterexampleScenarioIdFor } from '../../content/scenario-registry';
import { CANCELED_OPTIONS, isOptionOn, type OnOffOption } from '../../engine/protocols/raft/effective-options';
import { isRuleOn, optionOfRule } from '../../engine/protocols/rule-state';
import type { RaftOptions } from '../../engine/raft';
import type { Frame } from '../../engine/trace/frame-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { protocolSupportsAction, useAppState, useAppStore, useFrameSelector } from '../../store';
import { practiceAddress, scenarioAddress } from '../../store/route';
import { Button, Checkbox, FieldGroup, scrollIntoViewRef } from '../../ui';
import { ComparisonLink } from '../../views/ComparisonLink';
import { panelsMentionedIn } from '../../views/panels-mentioned-in-text';
import { useCurrentClimaxTexts } from '../../views/useCurrentClimaxTexts';
import { NeededRulesSection } from '../compare/NeededRulesSection';
import { RuleConsequence } from '../compare/RuleConsequence';
import { useListedRules } from '../compare/useListedRules';
import { useRuleName } from '../compare/useRuleName';
import { Fold } from './Fold';
import { NumericOptions, OptionSwitch, SnapshotOption } from './RaftOptionFields';

/** The rules of Raft that are listed first, in the order in which the course teaches them. */
const CORE_RULES = ['voteTwice', 'noElectionRestriction', 'noTruncate', 'commitOldTerm', 'ackBeforeFsync'];

const OTHER_OPTIONS = ['stickyLeader', 'noop', 'conflictHint', 'pipeline', 'heartbeatsWait', 'followerReads'] as const;

/** The rules that do nothing unless an option is on. */
const NEEDED_OPTIONS: Partial<Record<string, OnOffOption>> = {
  preVoteIgnoresLowerTerm: 'preVote',
  leaseDrift: 'stickyLeader',
};

/** The protocol's rules and options. It opens at the one that a task names, or at a rule that's off. */
export function RulesPanel({ onClose }: { readonly onClose: () => void }) {
  const store = useAppStore();
  const { rules: words, switches, rulesOff, options: optionWords } = useTexts(DIALOG_TEXTS);
  const { actions } = useTexts();
  const { switches: all, topics = { all } } = useAppState(({ session }) => session.trace.kit);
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
  const hasOptions = useAppState(({ session }) => protocolSupportsAction(session.trace.kit, 'setOptions'));
  const asksFor = (name: OnOffOption) => task.toLowerCase().includes(optionWords[name].toLowerCase());
  const { found, listed } = useListedRules();
  const nameOf = useRuleName();
  const row = (id: string) => {
    const [option, name] = [optionOfRule(id), nameOf(id)];
    const needed = found.phase === 'done' ? found.needed.find(({ rule }) => rule === id) : undefined;
    const toggle = (on: boolean) => leaveOut(all.filter((one) => (one === id ? !on : off.includes(one))));
    return (
      <div key={id} ref={id === first || (option && asksFor(option)) ? scrollIntoViewRef : undefined}>
        {option ? <OptionSwitch name={option} /> : <Rule id={id} on={!off.includes(id)} onChange={toggle} />}
        {needed && <RuleConsequence {...needed} />}
        <RuleFoot id={id} name={name} isExplained={needed !== undefined} onClose={onClose} />
      </div>
    );
  };
  const usual = hasOptions ? [...CORE_RULES, ...Object.keys(CANCELED_OPTIONS)] : all;
  const shown = [...listed, ...usual];
  return (
    <div className="panel-stack rules">
      <NeededRulesSection found={found} names={listed.map(nameOf)}>
        {listed.map(row)}
      </NeededRulesSection>
      {usual.filter((id) => !listed.includes(id)).map(row)}
      {hasOptions && (
        <>
          <SnapshotOption />
          <Fold label={words.moreRules} open={first !== undefined && !shown.includes(first)}>
            {Object.entries(topics).map(([topic, rules]) => (
              <FieldGroup key={topic} label={words.topics[topic]}>
                {topic in words.about && <p>{words.about[topic]}</p>}
                {rules.filter((id) => !shown.includes(id)).map(row)}
              </FieldGroup>
            ))}
          </Fold>
          <Fold label={words.moreOptions} open={OTHER_OPTIONS.some(asksFor)}>
            {OTHER_OPTIONS.filter((name) => !listed.includes(name)).map((name) => (
              <div key={name} ref={asksFor(name) ? scrollIntoViewRef : undefined}>
                <OptionSwitch name={name} />
              </div>
            ))}
            <NumericOptions />
          </Fold>
        </>
      )}
      <p className={off.length > 0 ? 'warning' : 'quiet'} role="status">
        {off.length > 0 ? rulesOff(off.map((id) => switches[id].name)) : words.intro}
      </p>
      {off.length > 0 && (
        <div className="wrap">
          <Button onClick={() => leaveOut([])}>{words.allOn}</Button>
          <Button onClick={fresh}>{words.fresh}</Button>
        </div>
      )}
    </div>
  );
}

interface RuleProps {
  readonly id: string;
  readonly on: boolean;
  readonly onChange: (on: boolean) => void;
}

function Rule({ id, on, onChange }: RuleProps) {
  const { rules: words, switches, options: names } = useTexts(DIALOG_TEXTS);
  const { name, says, breaks } = switches[id];
  const needed = NEEDED_OPTIONS[id];
  const isIdle = useFrameSelector(({ options }) => needed !== undefined && !isOptionOn(options as RaftOptions, needed));
  return (
    <Checkbox label={name} checked={on} onChange={onChange}>
      {says}{' '}
      {needed && isIdle ? (
        <b>{words.needs(names[needed])}</b>
      ) : (
        !on && <span className="rule-broken">{words.breaks(breaks)}</span>
      )}
    </Checkbox>
  );
}

interface RuleFootProps {
  readonly id: string;
  readonly name: string;
  /** Whether the row already links to the reader's run with the rule switched. */
  readonly isExplained: boolean;
  readonly onClose: () => void;
}

/** Links to the rule's exercises. Other protocols have none, so their rules link to a run that breaks. */
function RuleFoot({ id, name, isExplained, onClose }: RuleFootProps) {
  const { rules: words, comparison } = useTexts(DIALOG_TEXTS);
  const { labeled } = useTexts().common;
  const isOff = useAppState(({ session: { run } }) => !optionOfRule(id) && !isRuleOn(run, id));
  const { id: protocol, hasListing } = useAppState(({ session }) => session.trace.kit);
  const rule = hasListing ? ruleOfExercise(`story/${id}`) : undefined;
  const scenario = counterexampleScenarioIdFor(protocol, id);
  const [label, address] = rule
    ? [words.practice, practiceAddress({ rule: rule.id })]
    : [words.seeItBreak, scenario && scenarioAddress(scenario)];
  return (
    <div className="rule-foot">
      {isOff && !isExplained && (
        <ComparisonLink rule={id} aria-label={labeled(comparison.needed.seeWith, name)}>
          {comparison.needed.seeWith}
        </ComparisonLink>
      )}
      {address && (
        <a href={address} aria-label={labeled(label, name)} onClick={onClose}>
          {label}
        </a>
      )}
    </div>
  );
}
