/** Seeded runs that a reader acts out in the sandbox's store: by hand, with Play, or with both. */
import { RULE_SWITCHES } from '../../engine/raft';
import { type Action, exactly, MILLISECOND as MS, type Run, simulateRaftRun } from '../../engine/sim';
import { seededRandomBetween } from '../../engine/utils';
import { clusterMovesAt } from '../../steps/cluster-actions';
import { requestByHand } from '../../steps/requests-by-hand';
import { createNewClusterRun } from '../../store/new-cluster-run';
import { seekSynchronously } from '../../store/playback/seek-synchronously';
import { createFakeEnvironment } from '../fake-environment';

export type Acting = 'hand' | 'play' | 'both';

const SITES = {
  sites: [[1, 2], [3, 4], [5]].map((servers, i) => ({ name: ['Virginia', 'Ohio', 'New York'][i], servers })),
  roundTrips: [
    { one: 0, other: 1, time: exactly(12 * MS) },
    { one: 0, other: 2, time: exactly(70 * MS) },
    { one: 1, other: 2, time: exactly(50 * MS) },
  ],
};

/** A store in which a move by hand plays out at once. */
export function directing(run: Run, time: number) {
  const { store } = createFakeEnvironment({ reduced: true });
  store.openRun(run, 0);
  seekSynchronously(store, time);
  return store;
}

export function actedRun(acting: Acting, seed: number, moves = 20): { readonly run: Run; readonly until: number } {
  let draws = 0;
  const between = (low: number, high: number) => seededRandomBetween(seed, 91, draws++, low, high);
  const pick = <Item>(items: readonly Item[]): Item => items[between(0, items.length - 1)];
  const hasSites = seed % 4 === 1;
  const usual = createNewClusterRun(hasSites ? 5 : pick([3, 4, 5, 5, 5]), seed, () => seed, {
    isQuiet: seed % 3 > 0,
    ...(hasSites && SITES),
  }) as Run;
  const off =
    seed % 5 === 2 ? [pick([...RULE_SWITCHES, 'voteTwice', 'commitOldTerm', 'noElectionRestriction'] as const)] : [];
  const run = { ...usual, config: { ...usual.config, options: { ...usual.config.options, off } } };
  const store = directing(run, pick([0, 450, 900]) * MS);
  let isByHand = acting === 'hand';
  for (let i = 0; i < moves; i++) {
    const frame = store.frame();
    const up = frame.servers.filter(({ status }) => status === 'up');
    const active = up.filter(({ role }) => role !== 'follower');
    if (acting === 'both' && between(0, 4) === 0) isByHand = !isByHand;
    const listed = clusterMovesAt(store.getState().session.trace, frame, { value: String(i + 10) });
    const possible = listed.filter(({ refusal }) => refusal === undefined);
    const leader = pick(active.filter(({ role }) => role === 'leader'));
    const from = pick(between(0, 3) > 0 && active.length > 0 ? active : up);
    const to = pick(frame.servers.filter((one) => one !== from));
    const kind = between(0, 9);
    const operation = { type: 'put', key: 'x', value: String(i + 10) } as const;
    const actions: readonly Action[] =
      from === undefined || (i > 0 || !isByHand ? kind : 9) < (isByHand ? 3 : 9)
        ? (pick(possible.filter(({ name }) => !isByHand || name !== 'write'))?.actions ?? [])
        : !isByHand
          ? [{ type: 'expireTimer', server: to.id }]
          : leader && kind < 5
            ? [{ type: 'submit', server: leader.id, operation }]
            : [{ type: 'talk', server: from.id, to: to.id }];
    store.actTogether(actions);
    if (!isByHand)
      seekSynchronously(store, store.time() + pick([between(5, 100), between(100, 700), between(300, 700)]) * MS);
  }
  return { run: store.getState().session.run as Run, until: store.time() };
}

/** A newcomer who presses the sandbox's main buttons while the cluster plays, often 0 to 20 ms after a write or a win. */
export function impatientRun(seed: number, moves = 8): { readonly run: Run; readonly until: number } {
  let draws = 0;
  const between = (low: number, high: number) => seededRandomBetween(seed, 92, draws++, low, high);
  const store = directing(createNewClusterRun(seed % 4 === 0 ? 3 : 5, seed, () => seed, { isQuiet: true }) as Run, 0);
  const runNow = () => store.getState().session.run as Run;
  let hasAsked = false;
  for (let i = 0; i < moves; i++) {
    const now = store.time();
    // A write counts from the click or from the append, which a newcomer sees a little later.
    const rule = hasAsked ? 'acceptCommand' : 'winElection';
    let time = hasAsked && between(0, 1) === 0 ? now : null;
    simulateRaftRun(runNow(), now + 500 * MS, ({ at, rules }) => {
      if (at > now && rules.includes(rule)) time ??= at;
    });
    seekSynchronously(store, time === null ? now + between(5, 400) * MS : time + between(0, 20 * MS));
    const [{ trace }, frame] = [store.getState().session, store.frame()];
    const buttons = clusterMovesAt(trace, frame, { value: String(i + 10) }).filter(({ refusal }) => !refusal);
    const read = [requestByHand(trace, frame, 1, { type: 'get', key: 'x' })];
    const choices = [...buttons, ...buttons.filter(({ name }) => name === 'write'), { actions: read }];
    const { actions } = choices[between(0, choices.length - 1)];
    store.actTogether(actions);
    hasAsked = 'operation' in actions[0];
  }
  return { run: runNow(), until: store.time() + between(0, 600) * MS };
}

/** A reader who makes servers time out, between other moves that come only milliseconds apart. */
export function hastyRun(seed: number, moves = 6): { readonly run: Run; readonly until: number } {
  let draws = 0;
  const between = (low: number, high: number) => seededRandomBetween(seed, 93, draws++, low, high);
  const store = directing(createNewClusterRun(5, seed, () => seed, { isQuiet: true }) as Run, 0);
  for (let i = 0; i < moves; i++) {
    seekSynchronously(store, store.time() + (i % 3 === 0 ? between(150, 300) : between(2, 25)) * MS);
    const [{ trace }, frame] = [store.getState().session, store.frame()];
    const buttons = clusterMovesAt(trace, frame, { value: String(i + 10) }).filter(({ refusal }) => !refusal);
    const timeouts = frame.servers.flatMap(({ id, role, status }) =>
      status === 'up' && role !== 'leader' ? { actions: [{ type: 'expireTimer', server: id } as const] } : [],
    );
    const choices = [...buttons, ...timeouts];
    store.actTogether(choices[between(0, choices.length - 1)].actions);
  }
  return { run: store.getState().session.run as Run, until: store.time() + between(0, 300) * MS };
}
