/** Validates untrusted runs, such as those from links, files, and host pages. */

import { type Operation, READ_MODES, type ServerId } from '../cluster-model';
import { type DecisionAnswer, RULE_SWITCHES, type RuleSwitch } from '../raft';
import {
  ACTION_SOURCES,
  type Action,
  type DurationRange,
  type InitialServerState,
  LATENCY_SHAPES,
  type RecordedAction,
  type RoundTrip,
  type Run,
  type RunConfig,
  SINGLE_GROUP_ACTION_TYPES,
  type Site,
  type TimerStop,
  type Timing,
} from '../sim';
import { errorResult, okResult, type Result } from '../utils';
import { RUN_LIMITS, utf8Length } from './run-limits';
import {
  booleanValidator,
  fieldPath,
  integerValidator,
  isObject,
  listValidator,
  nullableValidator,
  objectValidator,
  oneOfValidator,
  optionalValidator,
  ROOT_FIELD_NAME,
  refineValidator,
  textValidator,
  type Validator,
} from './validator-combinators';

const flag = optionalValidator((value, name) => (value === true ? null : `${name} must be true, or left out`));

type Checks<T> = { readonly [K in keyof T]-?: Validator };

/**
 * Returns the run, or an error that names the field, such as "action 3: server must be between 1 and 5". For runs with
 * bookmarks, use `validateRunWithBookmarks`.
 */
export function validateRun(value: unknown): Result<Run> {
  const servers = countServers(value);
  const check = runCheck(servers, Math.min(RUN_LIMITS.serversMost, servers + countAdded(value)));
  const problem = check(value, ROOT_FIELD_NAME) ?? unknownSiteIn(value as Run);
  return problem === null ? okResult(value as Run) : errorResult(problem);
}

/** Cached for each number of servers, because the page validates possible actions many times a second. */
const actionChecks: Validator[] = [];

/** Validates an action for a run with this many servers (1 to 9). An error names the field. */
export function validateAction(value: unknown, servers: number): Result<Action> {
  actionChecks[servers] ??= typed(actionFields(servers));
  const problem = actionChecks[servers](value, 'action');
  return problem === null ? okResult(value as Action) : errorResult(problem);
}

/**
 * The run's number of servers, which limits the valid server IDs. If that number is invalid, it's reported separately.
 */
function countServers(run: unknown): number {
  const config = isObject(run) ? run.config : null;
  const servers = isObject(config) ? config.servers : null;
  return typeof servers === 'number' ? servers : RUN_LIMITS.serversMost;
}

/** The number of servers that the run's actions add. */
function countAdded(run: unknown): number {
  const actions = isObject(run) && Array.isArray(run.actions) ? run.actions : [];
  return actions.filter((recorded) => isObject(recorded?.action) && recorded.action.type === 'addServer').length;
}

/** @param most the number of servers, including those that are added later */
function runCheck(servers: number, most: number): Validator {
  const action = typed(actionFields(most));
  const recorded = objectValidator({
    at: integerValidator(0, RUN_LIMITS.time),
    action: (value, name) => action(value, name.replace(/: action$/, '')),
    by: optionalValidator(oneOfValidator(ACTION_SOURCES)),
    joins: flag,
  } satisfies Checks<RecordedAction>);
  const actions = listValidator(recorded, RUN_LIMITS.actions, (_, i) => `action ${i + 1}`);
  return objectValidator({
    version: oneOfValidator([1]),
    seed: integerValidator(0, 0xffffffff),
    config: refineValidator<RunConfig>(objectValidator(configChecks(servers, most)), connectsSites),
    actions: refineValidator<RecordedAction[]>(actions, inOrder),
    text: optionalValidator(
      refineValidator<string>(textValidator(RUN_LIMITS.scenario), (text) =>
        utf8Length(text) <= RUN_LIMITS.scenario ? null : `must have at most ${RUN_LIMITS.scenario} bytes`,
      ),
    ),
    compiler: optionalValidator(integerValidator(1, RUN_LIMITS.compiler)),
  } satisfies Checks<Omit<Run, 'bookmarks'>>);
}

const rangeUpTo = (most: number): Validator =>
  refineValidator<DurationRange>(
    objectValidator({ min: integerValidator(0, most), max: integerValidator(0, most) } satisfies Checks<DurationRange>),
    ({ min, max }) => (min <= max ? null : 'must have a min that is not above its max'),
  );

const span = rangeUpTo(RUN_LIMITS.span);

const timer = integerValidator(RUN_LIMITS.timerLeast, RUN_LIMITS.timerMost);

const timing: Validator = refineValidator<Timing>(
  objectValidator({ electionMin: timer, electionMax: timer, heartbeat: timer } satisfies Checks<Timing>),
  ({ electionMin, electionMax }) =>
    electionMin <= electionMax ? null : 'must have an electionMin that is not above its electionMax',
);

const millionths = integerValidator(0, RUN_LIMITS.million);

const quality: Validator = objectValidator({
  latency: span,
  shape: oneOfValidator(LATENCY_SHAPES),
  loss: millionths,
  duplication: millionths,
});

const interval: Validator = (value, name) => (value === 0 ? null : timer(value, name));

const server = (servers: number): Validator => integerValidator(1, servers);

const options: Validator = objectValidator({
  noop: booleanValidator,
  conflictHint: booleanValidator,
  pipeline: booleanValidator,
  batchMax: integerValidator(1, RUN_LIMITS.batch),
  off: refineValidator<RuleSwitch[]>(listValidator(oneOfValidator(RULE_SWITCHES), RULE_SWITCHES.length), unique),
  preVote: booleanValidator,
  checkQuorum: booleanValidator,
  stickyLeader: booleanValidator,
  snapshotEvery: integerValidator(0, RUN_LIMITS.snapshotEvery),
  priorities: listValidator(integerValidator(0, RUN_LIMITS.priority), RUN_LIMITS.serversMost),
  heartbeatsWait: optionalValidator(booleanValidator),
  followerReads: optionalValidator(booleanValidator),
  retryLookup: optionalValidator(booleanValidator),
  backgroundWrites: optionalValidator(booleanValidator),
} satisfies Checks<RunConfig['options']>);

/** The voters of a membership change: at least one, no duplicates, in ascending order. */
const voters = (servers: number): Validator =>
  refineValidator<ServerId[]>(listValidator(server(servers), servers), (ids) => {
    if (ids.length === 0) return 'must name a server';
    return ids.every((id, i) => i === 0 || id > ids[i - 1]) ? null : 'must be in ascending order, each server once';
  });

const nameUpTo = (most: number): Validator =>
  refineValidator<string>(textValidator(most), (name) => (name.trim() === '' ? 'must not be empty' : null));

const instant = integerValidator(0, RUN_LIMITS.time);

const timerStops = refineValidator<TimerStop[]>(
  listValidator(objectValidator({ from: instant, to: instant }), RUN_LIMITS.timerStops),
  (all) =>
    all.every(({ from, to }, i) => from <= to && from >= (all[i - 1]?.to ?? 0)) ? null : 'must be in order of time',
);

const sites = (servers: number): Validator =>
  refineValidator<Site[]>(
    listValidator(
      objectValidator({ name: nameUpTo(RUN_LIMITS.siteName), servers: voters(servers) } satisfies Checks<Site>),
      RUN_LIMITS.sites,
    ),
    (all) => {
      const members = all.flatMap((site) => site.servers);
      const missing = members.length === servers ? null : 'must have each server in a site';
      return unique(all.map(({ name }) => name)) ?? unique(members) ?? missing;
    },
  );

const site = integerValidator(0, RUN_LIMITS.sites - 1);
const roundTrip: Checks<RoundTrip> = { one: site, other: site, time: rangeUpTo(2 * RUN_LIMITS.span) };

const connectsSites = ({ sites = [], roundTrips = [] }: RunConfig): string | null =>
  roundTrips.every(({ one, other }) => one < other && other < sites.length)
    ? unique(roundTrips.map(({ one, other }) => `${one} ${other}`))
    : 'must have each of its roundTrips go from one of its sites to a later one';

function configChecks(servers: number, most: number): Checks<RunConfig> {
  return {
    servers: integerValidator(RUN_LIMITS.hostsLeast, RUN_LIMITS.serversMost),
    voters: integerValidator(0, servers),
    groups: integerValidator(1, RUN_LIMITS.groups),
    options,
    timing,
    network: quality,
    disk: span,
    clients: objectValidator({
      count: integerValidator(0, RUN_LIMITS.clients),
      interval,
      timeout: timer,
      patience: timer,
      reads: oneOfValidator(['log', ...READ_MODES]),
      isTrick: optionalValidator(booleanValidator),
    } satisfies Checks<RunConfig['clients']>),
    initial: nullableValidator(
      refineValidator<InitialServerState[]>(listValidator(initialServer(servers), RUN_LIMITS.serversMost), (all) =>
        all.length === servers ? null : `must have one item for each of the ${servers} servers`,
      ),
    ),
    names: optionalValidator(refineValidator<string[]>(listValidator(nameUpTo(RUN_LIMITS.name), most), unique)),
    firstIndex: optionalValidator(integerValidator(1, RUN_LIMITS.index)),
    timerStops: optionalValidator(timerStops),
    sites: optionalValidator(sites(servers)),
    roundTrips: optionalValidator(listValidator(objectValidator(roundTrip), RUN_LIMITS.sites ** 2)),
  };
}

function initialServer(servers: number): Validator {
  const term = integerValidator(0, RUN_LIMITS.term);
  const entryTerm = integerValidator(1, RUN_LIMITS.term);
  return refineValidator<InitialServerState>(
    objectValidator({
      currentTerm: term,
      votedFor: nullableValidator(server(servers)),
      log: listValidator(entryTerm, RUN_LIMITS.initialLog),
      commands: optionalValidator(listValidator(nullableValidator(operation), RUN_LIMITS.initialLog)),
      committed: optionalValidator(integerValidator(0, RUN_LIMITS.initialLog)),
      leader: optionalValidator(booleanValidator),
      crashed: optionalValidator(booleanValidator),
      inMemory: optionalValidator(booleanValidator),
    } satisfies Checks<InitialServerState>),
    ({ currentTerm, log, commands = log, committed = 0 }) => {
      if (commands.length !== log.length) return 'must have one command for each entry';
      if (committed > log.length) return 'must not have more entries committed than it has';
      if (log.some((entry, i) => i > 0 && entry < log[i - 1])) return 'must have a log whose terms never go down';
      return (log.at(-1) ?? 0) <= currentTerm ? null : 'must have no entry of a term above its currentTerm';
    },
  );
}

/** The fields of each action type, besides `type`. */
function actionFields(servers: number): {
  readonly [T in Action['type']]: Checks<Omit<Extract<Action, { type: T }>, 'type'>>;
} {
  const one = { server: server(servers) };
  const pair = { from: server(servers), to: server(servers) };
  const flight = { message: integerValidator(0, RUN_LIMITS.message) };
  const fields: Omit<ReturnType<typeof actionFields>, 'inGroup'> = {
    crash: one,
    restart: one,
    pause: one,
    resume: one,
    expireTimer: one,
    setClock: {
      ...one,
      rate: integerValidator(RUN_LIMITS.clockRateLeast, RUN_LIMITS.clockRateMost),
      offset: integerValidator(-RUN_LIMITS.time, RUN_LIMITS.time),
    },
    setDisk: { ...one, latency: span },
    partition: {
      groups: refineValidator<ServerId[][]>(listValidator(listValidator(server(servers), servers), servers), (groups) =>
        unique(groups.flat()),
      ),
    },
    isolate: one,
    rejoin: one,
    cut: pair,
    repair: pair,
    heal: {},
    hold: pair,
    release: pair,
    setNetwork: { quality },
    setLink: { ...pair, quality },
    resetLink: pair,
    setRoundTrip: roundTrip,
    drop: flight,
    duplicate: flight,
    deliver: flight,
    clientRequest: {
      client: integerValidator(1, RUN_LIMITS.clients),
      operation,
      to: nullableValidator(server(servers)),
      once: flag,
    },
    setClients: { interval, steady: flag },
    setClientTimeout: { timeout: timer, patience: timer },
    setTiming: { timing },
    resetTimeout: one,
    awaitHeartbeats: {},
    talk: { ...one, to: nullableValidator(server(servers)) },
    submit: { ...one, operation },
    letRun: {},
    lead: one,
    setElectionMin: { ...one, electionMin: timer },
    setElectionTimeout: {
      ...one,
      timeout: refineValidator<DurationRange>(span, ({ min }) =>
        min >= RUN_LIMITS.timerLeast ? null : `must have a min of ${RUN_LIMITS.timerLeast} or more`,
      ),
    },
    retryRequest: { to: server(servers), client: integerValidator(1, RUN_LIMITS.clients) },
    alignTimers: {},
    spreadTimers: { local: flag },
    setOptions: { options },
    addServer: { site: optionalValidator(site) },
    changeMembers: { ...one, voters: voters(servers), joint: booleanValidator },
    transfer: { ...one, to: server(servers) },
    compact: one,
    wipe: one,
    askVote: { ...one, to: server(servers) },
    decide: { ...one, decision },
    crashClient: { client: integerValidator(1, RUN_LIMITS.clients) },
    restartClient: { client: integerValidator(1, RUN_LIMITS.clients) },
  };
  const own = Object.fromEntries(SINGLE_GROUP_ACTION_TYPES.map((type) => [type, fields[type]]));
  return { ...fields, inGroup: { group: integerValidator(2, RUN_LIMITS.groups), action: typed(own) } };
}

const known: Validator = () => null;

function typed(fields: Readonly<Record<string, Readonly<Record<string, Validator>>>>): Validator {
  const type = oneOfValidator(Object.keys(fields));
  return (value, name) => {
    if (!isObject(value)) return objectValidator({})(value, name);
    const problem = type(value.type, fieldPath(name, 'type'));
    return problem ?? objectValidator({ type: known, ...fields[value.type as string] })(value, name);
  };
}

const shortText = textValidator(RUN_LIMITS.text);

const operation: Validator = typed({
  put: { key: shortText, value: shortText },
  append: { key: shortText, value: shortText },
  get: { key: shortText },
  inc: { key: shortText },
  cas: { key: shortText, expected: nullableValidator(shortText), value: shortText },
  read: { key: shortText, mode: oneOfValidator(READ_MODES) },
  text: { key: oneOfValidator(['']), text: shortText },
} satisfies { readonly [T in Operation['type']]: Checks<Omit<Extract<Operation, { type: T }>, 'type'>> });

const yesOrNo = { answer: booleanValidator };
const upTo = { answer: integerValidator(0, RUN_LIMITS.index) };

const decision: Validator = typed({
  grantVote: yesOrNo,
  standForElection: yesOrNo,
  countVotes: yesOrNo,
  acceptEntries: yesOrNo,
  keepEntries: upTo,
  commitEntries: upTo,
  electionTerm: { answer: integerValidator(0, RUN_LIMITS.term) },
  candidateVote: { answer: nullableValidator(server(RUN_LIMITS.serversMost)) },
  storeTerm: yesOrNo,
  storeVote: yesOrNo,
  storeLog: yesOrNo,
  takeSnapshot: upTo,
} satisfies { readonly [T in DecisionAnswer['type']]: Checks<Omit<Extract<DecisionAnswer, { type: T }>, 'type'>> });

function unknownSiteIn({ config, actions }: Run): string | null {
  const at = actions.findIndex(
    ({ action }) => 'site' in action && action.site !== undefined && !config.sites?.[action.site],
  );
  return at < 0 ? null : `action ${at + 1}: site must be the position of one of the run's sites`;
}

function inOrder(actions: readonly RecordedAction[]): string | null {
  const late = actions.findIndex(({ at }, i) => i > 0 && at <= actions[i - 1].at);
  return late < 0 ? null : `must be in order of time, each later than the one before; item ${late + 1} is not`;
}

function unique(items: readonly unknown[]): string | null {
  return new Set(items).size === items.length ? null : 'must not name anything twice';
}
