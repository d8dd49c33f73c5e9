/** The state of a server as in Figure 2 of the Raft paper, and other Raft-specific state. */
import { useCallback } from 'react';
import { isMember, majoritySize, type ServerId } from '../../engine/cluster-model';
import type { Frame } from '../../engine/trace/frame-types';
import { formatDuration, formatNumber, INSPECTOR_TEXTS, useTexts } from '../../i18n';
import { useFrameSelector } from '../../store';
import { useIsViewingRecording } from '../../store/commands/command-hooks';
import { InspectorField } from '../inspector/InspectorField';
import type { InspectorServerState, UnpersistedState } from '../inspector/server-state';

interface RaftServerStateFieldsProps {
  readonly state: InspectorServerState;
}

export function RaftServerStateFields({ state }: RaftServerStateFieldsProps) {
  return (
    <>
      <ServerMemory state={state} />
      <Peers state={state} />
      <StateMachine state={state} />
      <Membership state={state} />
    </>
  );
}

function StateMachine({ state }: RaftServerStateFieldsProps) {
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  const values = [...state.values].sort(([a], [b]) => (a < b ? -1 : 1));
  return (
    <div className="store">
      <h3>{words.store}</h3>
      {values.length === 0 ? (
        <p>{words.storeEmpty}</p>
      ) : (
        <ul translate="no">
          {values.map(([key, value]) => (
            <li key={key}>
              {key} = <strong>{value}</strong>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

/** State beyond Figure 2, such as membership, the snapshot, and the leader's tasks besides replication. */
function Membership({ state }: RaftServerStateFieldsProps) {
  const texts = useTexts();
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  const { configuration, configurationIndex, commitIndex, base, baseTerm, baseDurable, priority, leader } = state;
  const committed = configurationIndex <= commitIndex;
  const snapshot =
    base === 0 ? words.none : baseTerm === 0 ? words.untold(base) : words.snapshotValue(base, baseTerm, baseDurable);
  return (
    <dl className="duties">
      <InspectorField name={words.configuration}>
        {words.configurationValue(configuration.voters, configuration.next)}
        {configurationIndex === 0 ? '' : ` · ${words.configurationEntry(configurationIndex, committed)}`}
      </InspectorField>
      <InspectorField name={words.snapshot}>{snapshot}</InspectorField>
      <InspectorField name={words.leaderKnown}>
        {leader === null ? words.nobody : texts.common.server(leader)}
      </InspectorField>
      {priority === null ? null : <InspectorField name={words.priority}>{formatNumber(priority)}</InspectorField>}
      <LeaderTasks state={state} />
    </dl>
  );
}

function LeaderTasks({ state: { leaderActivity, leases } }: RaftServerStateFieldsProps) {
  const texts = useTexts();
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  if (leaderActivity === null) return null;
  const { transferTo, catchUp, readsWaiting, hasLease } = leaderActivity;
  return (
    <>
      <InspectorField name={words.lease}>
        {leases ? (hasLease ? words.leaseHeld : words.leaseOver) : words.leaseUnused}
      </InspectorField>
      {readsWaiting === 0 ? null : <InspectorField name={words.reads}>{words.readsValue(readsWaiting)}</InspectorField>}
      {transferTo === null ? null : (
        <InspectorField name={words.transfer}>{texts.common.server(transferTo)}</InspectorField>
      )}
      {catchUp === null ? null : (
        <InspectorField name={words.catchUp}>
          {words.catchUpValue(catchUp.newcomers, catchUp.round, catchUp.target)}
        </InspectorField>
      )}
    </>
  );
}

/** The server state of Figure 2: persistent on the left, volatile on the right. */
function ServerMemory({ state }: RaftServerStateFieldsProps) {
  const texts = useTexts();
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  const { term, votedFor, log, commitIndex, lastApplied } = state;
  return (
    <>
      <div className="memory">
        <div className="memory__half">
          <p className="memory__name">
            {words.onDisk}
            <span>{words.onDiskHint}</span>
          </p>
          <dl>
            <InspectorField name="currentTerm">{term}</InspectorField>
            <InspectorField name="votedFor">
              {votedFor === null ? words.nobody : texts.common.server(votedFor)}
            </InspectorField>
            <InspectorField name={words.lastEntry}>{words.lastEntryValue(log.index, log.term)}</InspectorField>
          </dl>
        </div>
        <div className="memory__half">
          <p className="memory__name">
            {words.inMemory}
            <span>{words.inMemoryHint}</span>
          </p>
          <dl>
            <InspectorField name="commitIndex">{formatNumber(commitIndex)}</InspectorField>
            <InspectorField name="lastApplied">{formatNumber(lastApplied)}</InspectorField>
            <Timer id={state.id} role={state.role} />
          </dl>
        </div>
      </div>
      <p className={state.lag === null ? 'disk-lag' : 'disk-lag disk-lag--behind'}>
        {state.lag === null ? words.diskSame : <Lag lag={state.lag} writing={state.writing} />}
      </p>
    </>
  );
}

function Lag({ lag, writing }: { readonly lag: UnpersistedState; readonly writing: boolean }) {
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  const parts = [
    ...(lag.term === null ? [] : [words.diskTerm(lag.term)]),
    ...(lag.vote === null ? [] : [words.diskVote(lag.vote)]),
    ...(lag.to < lag.from ? [] : [words.diskEntries(lag.from, lag.to)]),
    ...(lag.shorter ? [words.diskShorter] : []),
  ];
  return words.diskBehind(parts, writing);
}

/** Shows the time left on a server's election or heartbeat timer. */
function Timer({ id, role }: { readonly id: ServerId; readonly role: InspectorServerState['role'] }) {
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  const select = useCallback(
    (frame: Frame) => {
      const timer = frame.servers[id - 1]?.timer;
      return timer == null ? null : Math.ceil(timer.remaining / 1000) * 1000;
    },
    [id],
  );
  const remaining = useFrameSelector(select);
  const recorded = useIsViewingRecording();
  // Recordings do not contain all timers.
  if (remaining === null && recorded) return null;
  const value = remaining === null ? words.timerStopped : remaining === 0 ? words.timerDue : formatDuration(remaining);
  return <InspectorField name={role === 'leader' ? words.heartbeatTimer : words.electionTimer}>{value}</InspectorField>;
}

/** Shows a leader's nextIndex[] and matchIndex[], or a candidate's votes. */
function Peers({ state }: RaftServerStateFieldsProps) {
  if (state.nextIndex !== null && state.matchIndex !== null) return <Progress state={state} />;
  return state.votes === null ? null : <Votes state={state} votes={state.votes} />;
}

function Progress({ state }: RaftServerStateFieldsProps) {
  const texts = useTexts();
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  const { id, nextIndex, matchIndex, configuration, leaderActivity } = state;
  const newcomers = leaderActivity?.catchUp?.newcomers ?? [];
  const others = (nextIndex ?? [])
    .map((_, other) => other)
    .filter((other) => other !== id && (isMember(configuration, other) || newcomers.includes(other)));
  const row = (name: string, values: readonly number[] | null) => (
    <tr>
      <th scope="row" translate="no">
        {name}
      </th>
      {others.map((other) => (
        <td key={other}>{formatNumber(values?.[other] ?? 0)}</td>
      ))}
    </tr>
  );
  return (
    <table className={others.length > 6 ? 'peers peers--many' : 'peers'}>
      <caption>{words.peers}</caption>
      <thead>
        <tr>
          <td />
          {others.map((other) => (
            <th key={other} scope="col">
              {texts.common.server(other)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {row('nextIndex', nextIndex)}
        {row('matchIndex', matchIndex)}
      </tbody>
    </table>
  );
}

interface VotesProps {
  readonly state: InspectorServerState;
  readonly votes: NonNullable<InspectorServerState['votes']>;
}

function Votes({ state, votes }: VotesProps) {
  const texts = useTexts();
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  const { voters, next } = state.configuration;
  const name = state.role === 'precandidate' ? words.preVotes : words.votes;
  return [voters, ...(next === null ? [] : [next])].map((ids, half) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the old configuration comes before the new one.
    <div key={half} className="votes">
      <p>
        <span>
          {next === null ? name : texts.common.parts([name, half === 0 ? words.oldMembers : words.newMembers])}
        </span>{' '}
        <strong>{words.majority(countGranted(ids, votes), majoritySize({ voters: ids, next: null }))}</strong>
      </p>
      <ul>
        {ids.map((id) => (
          <li key={id} className={`vote vote--${votes[id - 1]}`}>
            <strong>{texts.common.server(id)}</strong> {words.voteStates[votes[id - 1] ?? 'unknown']}
          </li>
        ))}
      </ul>
    </div>
  ));
}

const countGranted = (ids: readonly ServerId[], votes: VotesProps['votes']): number =>
  ids.filter((id) => votes[id - 1] === 'granted').length;
