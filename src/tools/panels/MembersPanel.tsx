import { useCallback, useState } from 'react';
import { isMember, membersOf, type ServerId } from '../../engine/cluster-model';
import type { Action } from '../../engine/sim';
import { DIALOG_TEXTS, NOTICE_TEXTS, useTexts } from '../../i18n';
import { useAppStore, useFrameSelector } from '../../store';
import { shallowEqual } from '../../store/shallow-equal';
import { Button, SegmentedControl } from '../../ui';
import { type MembersPanelState, membersPanelStateOf, runningLeaderOf } from './members-panel-state';

type Method = 'single' | 'joint';

/** Changes the voting members, one at a time or by joint consensus. */
export function MembersPanel() {
  const store = useAppStore();
  const words = useTexts(DIALOG_TEXTS).members;
  const state = useFrameSelector(useCallback(membersPanelStateOf, []), shallowEqual);
  const [wanted, setWanted] = useState<readonly ServerId[]>(() => startOf(state));
  const [method, setMethod] = useState<Method>('single');
  const voters = wanted.filter((id) => id <= state.count).sort((a, b) => a - b);
  const ids = Array.from({ length: state.count }, (_, i) => i + 1);
  const toggle = (id: ServerId) =>
    setWanted(voters.includes(id) ? voters.filter((one) => one !== id) : [...voters, id]);
  const add = () => {
    const id = state.count + 1;
    if (!store.act({ type: 'addServer' }).ok) return;
    setWanted([...voters, id]);
    const now = runningLeaderOf(store.frame());
    if (now !== null) {
      store.act({ type: 'changeMembers', server: now.id, voters: [...membersOf(now.configuration), id], joint: false });
    }
  };
  return (
    <div className="panel-stack">
      <p>{words.intro}</p>
      <ul className="members">
        {ids.map((id) => (
          <Member key={id} id={id} state={state} votes={voters.includes(id)} onToggle={toggle} />
        ))}
      </ul>
      <div className="field">
        <span className="field__label">{words.method}</span>
        <SegmentedControl
          label={words.method}
          value={method}
          choices={(['single', 'joint'] as const).map((value) => ({ value, label: words[value] }))}
          onChange={setMethod}
        />
      </div>
      <p>{words[`${method}Hint`]}</p>
      <Majorities state={state} voters={voters} />
      <SubmitChange state={state} voters={voters} joint={method === 'joint'} />
      <div className="wrap">
        <Button onClick={add}>{words.addVoter}</Button>
        <Button onClick={() => store.act({ type: 'addServer' })}>{words.addSpare}</Button>
      </div>
      <p>{words.addHint}</p>
    </div>
  );
}

/** The voters that the form starts with, which are the new ones if a joint change is in progress. */
function startOf({ voters, next }: MembersPanelState): readonly ServerId[] {
  return next ?? voters;
}

interface MemberProps {
  readonly id: ServerId;
  readonly state: MembersPanelState;
  readonly votes: boolean;
  readonly onToggle: (id: ServerId) => void;
}

function Member({ id, state, votes, onToggle }: MemberProps) {
  const words = useTexts(DIALOG_TEXTS).members;
  const { server } = useTexts().common;
  const isIn = isMember({ voters: state.voters, next: state.next }, id);
  const now = isIn ? words.now : state.newcomers.includes(id) ? words.learner(state.round) : words.spare;
  return (
    <li>
      <button
        type="button"
        className="member"
        aria-pressed={votes}
        aria-label={words.votes(id)}
        onClick={() => onToggle(id)}
      >
        {server(id)}
      </button>
      <span>{now}</span>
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

interface AskingProps {
  readonly state: MembersPanelState;
  readonly voters: readonly ServerId[];
  readonly joint: boolean;
}

/** Sends the change to the leader, or explains why it would be rejected. */
function SubmitChange({ state, voters, joint }: AskingProps) {
  const store = useAppStore();
  const { refusals } = useTexts(NOTICE_TEXTS);
  const words = useTexts(DIALOG_TEXTS).members;
  const { leader } = state;
  const action: Action | null = leader === 0 ? null : { type: 'changeMembers', server: leader, voters, joint };
  const why = useFrameSelector(() => (action === null ? null : store.refusal(action)));
  const reason = action === null ? words.noLeader : why === null ? '' : refusals[why]({ server: leader });
  return (
    <>
      <div className="wrap">
        <Button
          variant="primary"
          disabled={action === null || why !== null}
          onClick={() => action !== null && store.act(action)}
        >
          {words.change}
        </Button>
      </div>
      <p className="members__asked" aria-live="polite">
        {leader === 0 ? '' : `${words.leader(leader)}. `}
        {reason}
      </p>
    </>
  );
}
