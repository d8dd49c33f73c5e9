/**
 * Parses the URL hash, which names a run, a scenario, or a new cluster. A run is `#run=<text>&t=<milliseconds>`, plus
 * `&scenario=<id>` if it comes from a scenario. Parsing never throws.
 */

import { DEFAULT_PROTOCOL } from '../../engine/protocols/default-protocol';
import { findProtocolKit } from '../../engine/protocols/kit-registry';
import { qualifiedScenarioName } from '../../engine/protocols/scenario-name';
import { parseRunLinkError, type RunLinkError } from '../../engine/share/link-errors';
import { parseLinkTime } from '../../engine/share/link-time-format';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import type { AnyRun, Microseconds } from '../../engine/sim';
import { DRAWERS, type InvalidLinkPart, type SideView, type SwitchedRule, type ViewState } from '../app-state';
import type { LinkCodec } from '../link-codec-type';
import { SERVER_COUNT_RANGE } from '../new-cluster-run';
import { ALGORITHM_ADDRESS } from '../route';

type Target =
  /** The hash names no run, as on a first visit. */
  { readonly type: 'none' } | (Destination & { readonly fault: AddressFault | null });

type Destination =
  | {
      readonly type: 'run';
      readonly run: AnyRun;
      readonly time: Microseconds;
      /** The number of the Raft group to show, starting at 1. */
      readonly group: number;
      /** The scenario ID in the URL, or null if there isn't one. */
      readonly scenario: string | null;
    }
  | {
      readonly type: 'fresh';
      readonly protocol: string;
      readonly servers: number;
      readonly seed: number | null;
      readonly time: Microseconds;
    }
  /** With a null `time`, the scenario opens at its key moment. */
  | { readonly type: 'scenario'; readonly id: string; readonly time: Microseconds | null };

type Address = Target & {
  /** The rule that the link compares its run with. Without a time, the link plays the difference. */
  readonly compared?: SwitchedRule & { readonly hasTime: boolean };
  /** The branch that the link shows beside its run, or null if that part of the link is damaged. */
  readonly beside?: AnyRun | null;
};

/** What is wrong with a link. */
interface AddressFault {
  readonly part: InvalidLinkPart;
  /** Why the run couldn't be decoded, or null if the problem is in another part of the link. */
  readonly error: RunLinkError | null;
}

/** The maximum length of a URL hash that we parse. */
const LENGTH_MAX = RUN_LIMITS.link + 1000;

const SEEDS = 2 ** 32;

export function parseAddress(hash: string, links: Pick<LinkCodec, 'decodeRun'>): Address {
  // Email clients often include trailing punctuation in a link.
  const text = hash.replace(/^#/, '').replace(/[>)\].,;:!?]{1,4}$/, '');
  if (text === '') return { type: 'none' };
  if (text.length > LENGTH_MAX) return fresh({ part: 'link', error: null });
  const fields = new URLSearchParams(text);
  const target = readTarget(fields, links);
  const beside = fields.get('beside');
  const branch = beside === null ? null : links.decodeRun(beside);
  if (branch !== null) return { ...target, beside: branch.ok ? branch.value : null };
  const rule = fields.get('compare');
  const luck = fields.get('luck') ?? undefined;
  return rule === null ? target : { ...target, compared: { rule, luck, hasTime: fields.has('t') } };
}

function readTarget(fields: URLSearchParams, { decodeRun }: Pick<LinkCodec, 'decodeRun'>): Target {
  const named = fields.get('protocol') ?? DEFAULT_PROTOCOL;
  const protocol = protocolForNewCluster(named);
  const time = parseLinkTime(fields.get('t'));
  const timeFault: AddressFault | null = time === null ? { part: 'time', error: null } : null;
  const encoded = fields.get('run');
  if (encoded !== null) {
    const run = decodeRun(encoded);
    if (!run.ok) return fresh({ part: 'run', error: parseRunLinkError(run.error) }, protocol);
    const group = readInteger(fields.get('g'), 1, run.value.config.groups ?? 1) ?? 1;
    const id = fields.get('scenario');
    const scenario = id === null ? null : qualifiedScenarioName(run.value.protocol, id);
    return { type: 'run', run: run.value, time: time ?? 0, group, scenario, fault: timeFault };
  }
  const scenario = fields.get('scenario');
  // A link that names only a protocol other than Raft opens that protocol's first scenario.
  const isNamed = scenario !== null || (named !== DEFAULT_PROTOCOL && !fields.has('servers') && !fields.has('seed'));
  const id = qualifiedScenarioName(named, scenario);
  if (isNamed) return { type: 'scenario', id, time: fields.has('t') ? (time ?? 0) : null, fault: timeFault };
  if (fields.has('servers') || fields.has('seed')) {
    return readFresh(protocol, fields, time ?? 0, protocol === named ? timeFault : { part: 'link', error: null });
  }
  return fields.has('t') ? fresh({ part: 'link', error: null }) : { type: 'none' };
}

/**
 * The protocol for a new cluster, which is the one in the link unless that's unknown or user-written. Defaults to Raft.
 */
export const protocolForNewCluster = (named: string): string =>
  findProtocolKit(named) === null || named === 'own' ? DEFAULT_PROTOCOL : named;

export const sideViewOf = (hash: string): SideView | null =>
  hash === ALGORITHM_ADDRESS ? 'algorithm' : ((/&view=(diagram|algorithm)(?:&|$)/.exec(hash)?.[1] as SideView) ?? null);

/** The views that a link asks for, or null if it doesn't say. */
export function shownViewsOf(hash: string): Partial<ViewState> | null {
  const names = new URLSearchParams(hash.slice(1)).get('show')?.match(/[a-z]+/g);
  if (!names) return null;
  return {
    drawers: DRAWERS.filter((name) => names.some((one) => one === name)),
    arrangement: (['ring', 'rows', 'roles'] as const).find((name) => names.some((one) => one === name)) ?? null,
    ...(names.some((one) => one === 'safety') && { panel: 'safety' }),
  };
}

function readFresh(
  protocol: string,
  fields: URLSearchParams,
  time: Microseconds,
  timeFault: AddressFault | null,
): Target {
  const servers = readInteger(fields.get('servers'), SERVER_COUNT_RANGE.min, SERVER_COUNT_RANGE.max);
  const seed = readInteger(fields.get('seed'), 0, SEEDS - 1);
  const fault = (value: number | null, part: InvalidLinkPart): AddressFault | null =>
    value === null && fields.has(part) ? { part, error: null } : null;
  return {
    type: 'fresh',
    protocol,
    servers: servers ?? SERVER_COUNT_RANGE.usual,
    seed,
    // Without a seed the run is random, so the link's time is meaningless.
    time: seed === null ? 0 : time,
    fault: fault(servers, 'servers') ?? fault(seed, 'seed') ?? timeFault,
  };
}

function readInteger(text: string | null, min: number, max: number): number | null {
  if (text === null || !/^\d{1,10}$/.test(text)) return null;
  const value = Number(text);
  return value >= min && value <= max ? value : null;
}

function fresh(fault: AddressFault, protocol: string = DEFAULT_PROTOCOL): Target {
  return { type: 'fresh', protocol, servers: SERVER_COUNT_RANGE.usual, seed: null, time: 0, fault };
}
