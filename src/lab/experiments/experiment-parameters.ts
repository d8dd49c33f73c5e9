/** The parameters of experiments, with their ranges. Times are in milliseconds unless their `unit` is seconds. */
import { errorResult, okResult, type Result } from '../../engine/utils';

export type ParameterUnit =
  'count' | 'ms' | 'seconds' | 'percent' | 'switch' | 'place' | 'mode' | 'protocol' | 'entries';

interface Parameter {
  readonly min: number;
  readonly max: number;
  /** Default value. */
  readonly usual: number;
  readonly unit: ParameterUnit;
  /** Whether only integers are allowed. */
  readonly whole: boolean;
}

const integerParameter = (unit: ParameterUnit, min: number, max: number, usual: number): Parameter => ({
  min,
  max,
  usual,
  unit,
  whole: true,
});
const ms = (min: number, max: number, usual: number): Parameter => ({ min, max, usual, unit: 'ms', whole: false });
const onOff: Parameter = { min: 0, max: 1, usual: 0, unit: 'switch', whole: true };

const PARAMETERS = {
  servers: integerParameter('count', 3, 9, 5),
  /** Each election timeout is drawn from [electionMin, electionMax). */
  electionMin: ms(5, 10_000, 150),
  electionMax: ms(5, 20_000, 300),
  /** The heartbeat interval, where 0 means half of `electionMin`. */
  heartbeat: ms(0, 10_000, 0),
  /** The minimum one-way latency, to which up to `jitter` is added. */
  latency: ms(0.05, 500, 5),
  jitter: ms(0, 500, 0),
  /** Range of disk write latencies. */
  diskMin: ms(0, 5000, 0.5),
  diskMax: ms(0, 5000, 1.5),
  loss: { min: 0, max: 60, usual: 0, unit: 'percent', whole: false },
  /** The last heartbeat reaches the followers up to this long apart. */
  skew: ms(0, 4, 0),
  /** Whether the logs have different lengths, so that the servers with the shortest can't win. */
  unequal: onOff,
  preVote: onOff,
  checkQuorum: onOff,
  conflictHint: onOff,
  snapshot: onOff,
  pipeline: onOff,
  batch: integerParameter('entries', 1, 64, 8),
  writers: integerParameter('count', 1, 9, 9),
  /** Additional one-way latency to and from the slow followers. */
  slow: ms(0, 500, 0),
  slowFollowers: integerParameter('count', 0, 8, 1),
  /** How many entries the follower is missing, and also how many it has that no other server does. */
  lag: integerParameter('entries', 1, 900, 50),
  /** Average time until a server fails, and until it is repaired, in seconds. */
  uptime: { min: 1, max: 3600, usual: 20, unit: 'seconds', whole: false },
  downtime: { min: 0.1, max: 600, usual: 5, unit: 'seconds', whole: false },
  /** Length of a run, in seconds. */
  length: { min: 1, max: 600, usual: 60, unit: 'seconds', whole: false },
  /** How clients read, as an index into `READ_STRATEGIES`. */
  reads: integerParameter('mode', 0, 3, 0),
  /** The regions of the leader and the client, as positions in `AWS_REGIONS`, counting from 1. */
  leader: integerParameter('place', 1, 5, 1),
  client: integerParameter('place', 1, 5, 1),
  /** Whether heartbeats wait for the leader's disk, as in etcd. */
  heartbeatsWait: onOff,
  /** The protocol's position in `COMPARED_PROTOCOLS`, counting from 1. */
  protocol: integerParameter('protocol', 1, 4, 4),
} as const satisfies Record<string, Parameter>;

export type ExperimentParameterId = keyof typeof PARAMETERS;
const EXPERIMENT_PARAMETER_IDS = Object.keys(PARAMETERS) as ExperimentParameterId[];

/** A value for every parameter. */
export type ExperimentSettings = Readonly<Record<ExperimentParameterId, number>>;
export type PartialExperimentSettings = Readonly<Partial<Record<ExperimentParameterId, number>>>;

export const experimentParameterOf = (id: ExperimentParameterId): Parameter => PARAMETERS[id];

export function isExperimentParameterId(id: string): id is ExperimentParameterId {
  return Object.hasOwn(PARAMETERS, id);
}

export function experimentSettingsWith(some: PartialExperimentSettings): ExperimentSettings {
  const usual = Object.fromEntries(EXPERIMENT_PARAMETER_IDS.map((id) => [id, experimentParameterOf(id).usual]));
  return { ...(usual as Record<ExperimentParameterId, number>), ...some };
}

/** A problem with a parameter: an invalid number, a value out of range, or a conflict with another parameter. */
interface SettingFault {
  readonly parameter: ExperimentParameterId;
  readonly fault: 'number' | 'range' | 'order';
}

/** The problem with a parameter's value, or null. */
export function experimentParameterError(id: ExperimentParameterId, value: number): SettingFault['fault'] | null {
  const { min, max, whole: isWhole } = experimentParameterOf(id);
  if (!Number.isFinite(value) || (isWhole && !Number.isInteger(value))) return 'number';
  return value >= min && value <= max ? null : 'range';
}

/** The settings, or the first problem with them. */
export function validateExperimentSettings(
  settings: ExperimentSettings,
): Result<ExperimentSettings> & { readonly at?: SettingFault } {
  for (const id of EXPERIMENT_PARAMETER_IDS) {
    const fault = experimentParameterError(id, settings[id]);
    if (fault !== null) return refuse(id, fault);
  }
  if (settings.electionMax < settings.electionMin) return refuse('electionMax', 'order');
  if (settings.diskMax < settings.diskMin) return refuse('diskMax', 'order');
  if (settings.slowFollowers >= settings.servers) return refuse('slowFollowers', 'order');
  return okResult(settings);
}

function refuse(parameter: ExperimentParameterId, fault: SettingFault['fault']) {
  const { min, max } = experimentParameterOf(parameter);
  const why = { number: 'must be a number', range: `must be from ${min} to ${max}`, order: 'does not fit the others' };
  return { ...errorResult(`${parameter} ${why[fault]}`), at: { parameter, fault } };
}
