import { range } from 'd3';
import { useCallback, useState } from 'react';
import { isMember, type ServerId } from '../../engine/cluster-model';
import type { Action } from '../../engine/sim';
import { DIALOG_TEXTS, NOTICE_TEXTS, useTexts } from '../../i18n';
import { SERVER_COUNT_RANGE, useAppState, useAppStore, useFrameSelector } from '../../store';
import { shallowEqual } from '../../store/shallow-equal';
import { Button, SegmentedControl, SelectField } from '../../ui';
import { type MembersPanelState, membersPanelStateOf } from './members-panel-state';
import { OptionSwitch } from './RaftOptionFields';

type Method = 'single' | 'joint';

/** How many servers that don't exist yet are offered. They start when the change is sent. */
const NEW_SERVERS = 2;

/** Whether a server is a member or is becoming one, before any of the reader's edits. */
const isWanted = ({ voters, next, newcomers }: MembersPanelState, id: ServerId): boolean =>
  (next ?? voters).includes(id) || newcomers.includes(id);

/** Changes the voting members, one at a time or by joint consensus. */
export function MembersPanel() {
  const store = useAppStore();
  const words = useTexts(DIALOG_TEXTS).members;
  const state = useFrameSelector(useCallback(membersPanelStateOf, []), shallowEqual);
  const { refusals } = useTexts(NOTICE_TEXTS);
  // Only the reader's unsent edits are kept here, so everything else follows the run.
  const [edits, setEdits] = useState<Readonly<Record<ServerId, boolean>>>({});
  const [chosenMethod, setMethod] = useState<Method | null>(null);
  const sites = useAppState(({ session }) => session.run.config.sites);
  const [site, setSite] = useState(0);
  const start: Action = { type: 'addServer', ...(sites && { site: Math.min(site, sites.length - 1) }) };
  const { leader, count, newcomers } = state;
  const current = state.next ?? state.voters;
  const ids = range(1, Math.min(count + NEW_SERVERS, SERVER_COUNT_RANGE.max) + 1);
  const isChosen = (id: ServerId) => edits[id] ?? isWanted(state, id);
  const cancels = newcomers.some((id) => !isChosen(id));
  // Canceling is a request of its own, so the other edits wait until it's done.
  const voters = cancels ? state.voters : ids.filter((id) => isChosen(id) && !newcomers.includes(id));
  const changes = ids.filter((id) => voters.includes(id) !== current.includes(id)).length;
  const method = chosenMethod ?? (changes > 1 || state.next !== null ? 'joint' : 'single');
  const action: Action = { type: 'changeMembers', server: leader, voters, joint: method === 'joint' };
  const starts = Array<Action>(Math.max(count, ...voters) - count).fill(start);
  const isUnchanged = changes === 0 && !cancels;
  const why = useFrameSelector(() => (leader === 0 || isUnchanged ? null : store.refusal(action, starts)));
  const refusal = leader === 0 && changes > 0 ? words.noLeader : why && refusals[why]({ server: leader, newcomers });
  /** What the button will do to a server. Canceling drops every newcomer and touches nobody else. */
  const changeOf = (id: ServerId): MemberProps['change'] => {
    if (cancels) return newcomers.includes(id) ? 'remove' : null;
    if (isChosen(id) === isWanted(state, id)) return null;
    return isChosen(id) ? 'add' : 'remove';
  };
  const hasWaitingEdits = ids.some((id) => !newcomers.includes(id) && isChosen(id) !== isWanted(state, id));
  const submit = () => {
    if (!store.act(action, { setUp: starts }).ok) return;
    setEdits(cancels ? Object.fromEntries(Object.entries(edits).filter(([id]) => !newcomers.includes(+id))) : {});
    setMethod(null);
  };
  return (
    <div className="panel-stack">
      <p>{words.intro}</p>
      <ul className="members">
        {ids.map((id) => (
          <Member
            key={id}
            id={id}
            state={state}
            votes={isChosen(id)}
            change={changeOf(id)}
            onToggle={() => setEdits({ ...edits, [id]: !isChosen(id) })}
          />
        ))}
      </ul>
      <p className="field__fault" aria-live="polite">
        {refusal}
      </p>
      {sites && (
        <SelectField
          label={words.site}
          value={site}
          choices={sites.map(({ name }, value) => ({ value, label: name }))}
          onChange={setSite}
        />
      )}
      {!refusal && current.some((id) => !voters.includes(id)) && (
        <>
          <p>{words.disruption}</p>
          <OptionSwitch name="stickyLeader" />
        </>
      )}
      <div className="wrap">
        <Button variant="primary" disabled={leader === 0 || isUnchanged || why !== null} onClick={submit}>
          {cancels ? words.cancel : words.change}
        </Button>
        <Button disabled={count === SERVER_COUNT_RANGE.max} onClick={() => store.act(start)}>
          {words.addSpare}
        </Button>
      </div>
      {cancels && <p>{words.cancelHint(newcomers, hasWaitingEdits)}</p>}
      {(changes > 0 || state.next !== null) && (
        <>
          <SegmentedControl
            label={words.method}
            value={method}
            choices={(['single', 'joint'] as const).map((value) => ({ value, label: words[value] }))}
            onChange={setMethod}
          />
          <p>{words[`${method}Hint`]}</p>
          <Majorities state={state} voters={voters} />
        </>
      )}
    </div>
  );
}

interface MemberProps {
  readonly id: ServerId;
  readonly state: MembersPanelState;
  readonly votes: boolean;
  readonly change: 'add' | 'remove' | null;
  readonly onToggle: () => void;
}

function Member({ id, state, votes, change, onToggle }: MemberProps) {
  const words = useTexts(DIALOG_TEXTS).members;
  const { server } = useTexts().common;
  const isIn = isMember({ voters: state.voters, next: state.next }, id);
  const now = isIn
    ? words.now
    : state.newcomers.includes(id)
      ? words.learner
      : id > state.count
        ? words.unstarted
        : words.spare;
  return (
    <li>
      <button
        type="button"
        className="member"
        aria-pressed={votes}
        aria-label={words[state.newcomers.includes(id) ? 'joins' : 'votes'](id)}
        onClick={onToggle}
      >
        {server(id)}
      </button>
      <span>{change === null ? now : words[change]}</span>
    </li>
  );
}

/** The current quorum, and the one after the change. */
function Majorities({ state, voters }: { readonly state: MembersPanelState; readonly voters: readonly ServerId[] }) {
  const words = useTexts(DIALOG_TEXTS).members;
  const rows = [
    [words.old, state.voters],
    [words.new, state.next ?? voters],
  ] as const;
  return (
    <dl className="majorities">
      {rows.map(([name, ids]) => (
        <div key={name} className="majorities__row">
          <dt>{name}</dt>
          <dd>{ids.length === 0 ? words.nobody : words.majority(ids, Math.floor(ids.length / 2) + 1)}</dd>
        </div>
      ))}
    </dl>
  );
}
