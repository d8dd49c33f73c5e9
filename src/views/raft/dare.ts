/** "Can you make it lose a committed word?": how far the reader has come. */
import type { Entry } from '../../engine/cluster-model';
import type { RaftOptions, RuleSwitch } from '../../engine/raft';
import type { Action } from '../../engine/sim';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import type { Trace } from '../../engine/trace/trace-types';
import type { Dare } from '../../i18n/situation-text-params';
import { committedEntries } from '../../picture/logs/committed-entries';
import { frameBefore, perAction, readersActions } from './per-action';
import { ableLeaderOf, reachesMajority } from './reach';
import { holds, lostCommitAt } from './writes';

/** The rule that the dare switches off. Without it, three actions lose a committed word. */
const DARED_RULE: RuleSwitch = 'noElectionRestriction';

const FAULTS: readonly string[] = ['crash', 'partition', 'isolate', 'cut'];

export const wordOf = ({ command }: Entry): string | null =>
  command.type === 'client' && command.operation.type === 'put' ? command.operation.value : null;

interface WordEntry extends Pick<Entry, 'index' | 'term'> {
  readonly word: string;
}

function lastCommittedWord(trace: Trace, frame: Frame): WordEntry | null {
  const ends = committedEntries(trace, frame).sort((a, b) => a.term - b.term || a.index - b.index);
  for (let entry = ends.at(-1) ?? null; entry !== null; entry = entry.previous) {
    const word = wordOf(entry);
    if (word !== null) return { word, index: entry.index, term: entry.term };
  }
  return null;
}

const wordBefore = perAction((trace, action) => lastCommittedWord(trace, frameBefore(trace, action)));

/** Null if there is nothing to dare: the story that was taken over has lost a word already. */
export function dareAt(trace: Trace, frame: Frame): Dare | null {
  // Ignores the story's own actions, which end with its last timer stop.
  const since = trace.run.config.timerStops?.at(-1)?.to ?? 0;
  const actions = readersActions(trace, frame.time).filter(({ at }) => since <= at);
  if (lostCommitAt(trace, actions.length === 0 ? frame : frameBefore(trace, actions[0])) !== null) return null;
  const leader = ableLeaderOf(frame);
  const last = actions.at(-1);
  if (leader === undefined || last === undefined) return { type: 'open' };
  const atStake = wordBefore(trace, last);
  if (atStake !== null && !holds(leader.log, atStake)) return { type: 'lost', word: atStake.word, leader: leader.id };
  if (frame.options.off.includes(DARED_RULE)) return nextMove(frame, leader, lastCommittedWord(trace, frame));
  const faults = actions.filter(({ action }) => FAULTS.includes(action.type));
  const tried = faults.length === 0 ? null : wordBefore(trace, faults[faults.length - 1]);
  if (tried === null || !holds(leader.log, tried)) return { type: 'open' };
  const survived = faults.filter((fault) => wordBefore(trace, fault)?.index === tried.index);
  const crashes = survived.filter(({ action }) => action.type === 'crash').length;
  return { type: 'survived', word: tried.word, crashes, cuts: survived.length - crashes };
}

/**
 * The next action to suggest. To lose a word, a follower has to miss it, and then become candidate in the next term.
 */
function nextMove(frame: Frame, leader: ServerView, last: WordEntry | null): Dare {
  const down = frame.servers.filter(({ status }) => status === 'crashed');
  const victim = down.find(
    (one) =>
      one.term === leader.term &&
      reachesMajority(frame, { ...one, status: 'up' }, (other) => other === one || other.status === 'up'),
  );
  if (victim !== undefined && last !== null && !holds(victim.log, last))
    return { type: 'stand', server: victim.id, word: last.word };
  if (victim !== undefined) return { type: 'write', server: victim.id };
  const isWhole = frame.servers.every((one) => reachesMajority(frame, one));
  const follower = frame.servers.find(
    (one) => one !== leader && one.term === leader.term && one.membership === 'voter',
  );
  if (!isWhole) return { type: 'repair' };
  return follower === undefined ? { type: 'open' } : { type: 'crash', server: follower.id };
}

/** What the button below its sentence does. */
export function actionsOfDare(dare: Dare, { options, servers }: Frame): Action[] {
  switch (dare.type) {
    case 'survived':
      return [{ type: 'setOptions', options: { ...options, off: [DARED_RULE] } as RaftOptions }];
    case 'repair': {
      const away = servers.filter(({ status }) => status !== 'up');
      return [
        { type: 'heal' },
        ...away.map(({ id, status }): Action => ({ type: status === 'paused' ? 'resume' : 'restart', server: id })),
      ];
    }
    case 'crash':
      return [{ type: 'crash', server: dare.server }];
    case 'stand':
      return [
        { type: 'restart', server: dare.server },
        { type: 'expireTimer', server: dare.server },
      ];
    default:
      return [];
  }
}
