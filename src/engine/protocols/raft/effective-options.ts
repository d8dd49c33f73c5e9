/** Two rule switches only cancel options, so an option's real effect depends on both settings. */
import type { RaftOptions, RuleSwitch } from '../../raft';

export type OnOffOption = Exclude<
  keyof RaftOptions,
  'off' | 'batchMax' | 'snapshotEvery' | 'priorities' | 'retryLookup' | 'backgroundWrites'
>;

/** The options that each switch cancels. The first one stands for the switch in the interface. */
export const CANCELED_OPTIONS: Readonly<Partial<Record<string, readonly OnOffOption[]>>> = {
  noPreVote: ['preVote', 'stickyLeader'],
  noCheckQuorum: ['checkQuorum'],
};

/** The options that a run's settings omit when they're off, instead of storing false. */
const OMITTED_WHEN_OFF = ['heartbeatsWait', 'followerReads'] as const;

const canceledBy = ({ off }: RaftOptions, name: OnOffOption): RuleSwitch | undefined =>
  off.find((rule) => CANCELED_OPTIONS[rule]?.includes(name));

export const isOptionOn = (options: RaftOptions, name: OnOffOption): boolean =>
  options[name] === true && canceledBy(options, name) === undefined;

/** Makes one option take effect or not, without changing the effect of any other. */
export function withOption(options: RaftOptions, name: OnOffOption, isOn: boolean): RaftOptions {
  const rule = canceledBy(options, name);
  const next = { ...options, off: options.off.filter((one) => one !== rule) };
  for (const other of CANCELED_OPTIONS[rule ?? ''] ?? []) next[other] = false;
  next[name] = isOn;
  for (const other of OMITTED_WHEN_OFF) if (!next[other]) delete next[other];
  return next;
}
