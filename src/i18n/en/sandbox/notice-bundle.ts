/** The texts for notices, rejected actions, and proofs, which load when the first one is needed. */
import type { Role } from '../../../engine/cluster-model';
import type { Breakpoint, BreakpointHitDetails } from '../../../engine/trace/breakpoints';
import { formatInstant } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';
import { actionRefusalTexts, branchTexts, noticeTexts } from './notices';
import { safetyTexts } from './safety';

const { server, client, message } = commonPhrases;

type MessageRule = Extract<Breakpoint, { readonly type: 'message' }>;

const SIGNS = { equal: '=', above: '>', atLeast: '≥', below: '<', atMost: '≤' };
const NUMBERS = { commitIndex: 'commitIndex', logLength: 'log length' };

/** What a protocol calls its numbers and decisions. */
export interface BreakpointVocabulary {
  /** The protocol's word for a term. */
  readonly number: string;
  /** The protocol's phrase for "an entry is committed". */
  readonly commit: string;
  /** The verb between a server's name and its new role. */
  readonly becomes: string;
  readonly roles: Readonly<Record<Role, string>>;
}

const NAMES: BreakpointVocabulary = {
  number: 'term',
  commit: 'an entry is committed',
  becomes: 'becomes',
  roles: commonPhrases.role,
};

const numberName = (what: 'term' | keyof typeof NUMBERS, { number }: BreakpointVocabulary): string =>
  what === 'term' ? number : NUMBERS[what];

const anyServer = (id: number): string => (id === 0 ? 'any server' : server(id));
const anyClient = (id: number): string => (id === 0 ? 'any client' : client(id));
const NAMELESS = ['any', 'Own'];
const a = (text: string): string => `${/^[aeiouA]/.test(text) ? 'an' : 'a'} ${text}`;
/** Other protocols' messages use the names from their papers. Messages in user-written protocols have no name. */
const nameOf = (type: string): string => (type in message ? message[type as keyof typeof message] : type);
const named = (type: string | null): string =>
  type === null || NAMELESS.includes(type) ? 'a message' : a(nameOf(type));

function messageRule({ server: id, fate, message: type }: MessageRule): string {
  if (fate === 'dropped')
    return id === 0 ? `${named(type)} is lost` : `${named(type)} to or from ${anyServer(id)} is lost`;
  return `${anyServer(id)} ${fate === 'sent' ? 'sends' : 'receives'} ${named(type)}`;
}

const OUTCOMES = {
  any: 'gets a reply or gives up',
  ok: 'completes an operation',
  fail: 'has an operation fail',
  unknown: 'gives up',
};

const TOLD = {
  any: 'got a reply',
  ok: 'completed an operation',
  fail: 'had an operation fail',
  unknown: 'gave up',
};

export const breakpointTexts = {
  signs: SIGNS,
  names: NAMES,
  outcomes: OUTCOMES,
  anyServer,
  anyClient,
  message: (type: string): string => (type === 'any' ? 'any message' : nameOf(type)),

  /** Describes a breakpoint, to complete "Stops when". */
  rule: (rule: Breakpoint, names: BreakpointVocabulary): string => {
    switch (rule.type) {
      case 'leader':
        return 'a server becomes leader';
      case 'commit':
        return names.commit;
      case 'truncation':
        return 'a log is truncated';
      case 'violation':
        return 'a safety property is violated';
      case 'termAbove':
        return `the ${names.number} first exceeds ${rule.term}`;
      case 'role':
        return `${anyServer(rule.server)} ${names.becomes} ${names.roles[rule.role]}`;
      case 'number':
        return `${numberName(rule.what, names)} of ${anyServer(rule.server)} ${SIGNS[rule.comparison]} ${rule.value}`;
      case 'message':
        return messageRule(rule);
      case 'client':
        return `${anyClient(rule.client)} ${OUTCOMES[rule.outcome]}`;
    }
  },

  /** Why playback stopped. */
  stopped: (rule: Breakpoint, facts: BreakpointHitDetails, at: number, names: BreakpointVocabulary): string => {
    const say = (text: string) => `Stopped at ${formatInstant(at)}: ${text}.`;
    switch (rule.type) {
      case 'leader':
        return say(
          `${server(facts.server)} ${facts.term === 0 ? 'is the leader' : `is the leader in ${names.number} ${facts.term}`}`,
        );
      case 'commit':
        return say(facts.index === 0 ? names.commit : `${server(facts.server)} committed up to entry ${facts.index}`);
      case 'truncation':
        return say(`${server(facts.server)}’s log was truncated starting at entry ${facts.index}`);
      case 'violation':
        return say('a safety property was violated');
      case 'termAbove':
        return say(`${server(facts.server)} reached ${names.number} ${facts.term}`);
      case 'role':
        return say(
          `${server(facts.server)} is ${names.roles[rule.role]}${facts.term === 0 ? '' : ` in ${names.number} ${facts.term}`}`,
        );
      case 'number':
        return say(`${numberName(rule.what, names)} of ${server(facts.server)} is ${facts.index}`);
      case 'message': {
        const what = named(facts.message);
        if (rule.fate === 'dropped') return say(`${what} from ${server(facts.from)} to ${server(facts.to)} was lost`);
        return rule.fate === 'sent'
          ? say(`${server(facts.from)} sent ${what} to ${server(facts.to)}`)
          : say(`${server(facts.to)} received ${what} from ${server(facts.from)}`);
      }
      case 'client':
        return say(`${client(facts.client)} ${TOLD[rule.outcome]}`);
    }
  },
};

export const noticeTextBundle = {
  notices: noticeTexts,
  refusals: actionRefusalTexts,
  branches: branchTexts,
  safety: safetyTexts,
  stops: breakpointTexts,
  saving: {
    trace: 'Saving the trace',
    share: (part: number) => `${Math.floor(part * 100)}%`,
    cancel: 'Cancel',
  },
};
