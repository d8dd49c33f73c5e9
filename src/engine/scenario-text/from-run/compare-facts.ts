/** Measures how far a scenario's cluster is from the run's. Their entries are separate objects, so it compares contents. */
import type { Entry, LogIndex, Operation } from '../../cluster-model';
import type { ClusterFacts, ServerFacts } from '../../outline/cluster-facts';
import { directedLinkIndex, isLinkCut } from '../../sim';
import { formatOperation } from '../../sim/operation-text';
import { NOOP_TEXT } from '../../sim/raft-cluster';

/** An entry's command as a scenario writes it, or null if it has none. */
export function operationOf({ command }: Entry): Operation | null {
  if (command.type === 'client') return command.operation;
  const text = command.type === 'noop' ? NOOP_TEXT : 'text' in command ? command.text : '';
  return text === '' ? null : { type: 'text', key: '', text };
}

export interface Distance {
  /** The differences that a picture shows: roles, terms, votes, logs, leaders' commit indexes, crashes, and links. */
  readonly shown: number;
  /**
   * The differences in what candidates and leaders have heard, which matter only for later steps, and the commit
   * indexes that a drag has yet to bring.
   */
  readonly hidden: number;
}

const roleOf = ({ role }: ServerFacts) => (role === 'precandidate' ? 'follower' : role);

const needsCommit = ({ role, showsCommit }: ServerFacts) => role === 'leader' || showsCommit === true;

export const lacksCommit = (now: ServerFacts, goal: ServerFacts): boolean =>
  goal.learnsCommit === true && now.commit < goal.commit;

export class FactComparer {
  /** A number for each log, which two logs share if their entries are equal. */
  private readonly ids = new WeakMap<Entry, number>();
  private readonly known = new Map<string, number>();
  private readonly count: number;
  private readonly firstIndex: LogIndex;

  /** Compares the first `count` servers, and their entries from `firstIndex` on. */
  constructor(count: number, firstIndex: LogIndex) {
    this.count = count;
    this.firstIndex = firstIndex;
  }

  private idOf(entry: Entry): number {
    const unknown: Entry[] = [];
    let known: Entry | null = entry;
    for (; known !== null && known.index >= this.firstIndex && !this.ids.has(known); known = known.previous)
      unknown.push(known);
    let id = (known && this.ids.get(known)) ?? 0;
    for (const one of unknown.reverse()) {
      const operation = operationOf(one);
      const key = `${id} ${one.term} ${operation ? formatOperation(operation) : ''}`;
      id = this.known.get(key) ?? this.known.size + 1;
      this.known.set(key, id);
      this.ids.set(one, id);
    }
    return id;
  }

  /** How many entries would have to be deleted from one log, and how many appended, to get the other. */
  private logGap(log: Entry, goal: Entry): { readonly extra: number; readonly missing: number } {
    let [one, other] = [log, goal];
    while (this.idOf(one) !== this.idOf(other)) {
      if (one.index >= other.index) one = one.previous as Entry;
      else other = other.previous as Entry;
    }
    return { extra: log.index - one.index, missing: goal.index - other.index };
  }

  shownGap(now: ServerFacts, goal: ServerFacts): number {
    const { extra, missing } = this.logGap(now.log, goal.log);
    const fields = [now.status !== goal.status, roleOf(now) !== roleOf(goal), now.term !== goal.term];
    const commits = needsCommit(goal) ? Math.abs(now.commit - goal.commit) : 0;
    const hasOtherVote = now.vote !== goal.vote || (now.term !== goal.term && goal.vote !== null);
    return extra + missing + commits + [...fields, hasOtherVote].filter(Boolean).length;
  }

  distance(now: ClusterFacts, goal: ClusterFacts): Distance {
    let [shown, hidden] = [0, 0];
    for (let id = 1; id <= this.count; id++) {
      const [own, wanted] = [now.servers[id - 1], goal.servers[id - 1]];
      shown += this.shownGap(own, wanted);
      hidden += Number(own.role !== wanted.role) + Number(lacksCommit(own, wanted));
      for (let other = 1; other <= this.count; other++) {
        if (other === id) continue;
        const isHeld = ({ links }: ClusterFacts) => links.holds[directedLinkIndex(id, other)] === true;
        shown += Number(isLinkCut(now.links, id, other) !== isLinkCut(goal.links, id, other));
        shown += Number(isHeld(now) !== isHeld(goal));
        hidden += Number(
          wanted.role.endsWith('candidate') && own.votes.includes(other) !== wanted.votes.includes(other),
        );
        hidden += Number(wanted.role === 'leader' && own.matches[other] !== wanted.matches[other]);
      }
    }
    return { shown, hidden };
  }

  /**
   * Whether a line has changed something in a way that more messages can't take back.
   *
   * @param isQuiet whether no messages are in flight
   */
  overshoots(before: ClusterFacts, now: ClusterFacts, goal: ClusterFacts, isQuiet: boolean): boolean {
    return goal.servers.slice(0, this.count).some((wanted, i) => {
      const own = now.servers[i];
      if (own.term > wanted.term) return true;
      if (own.log !== before.servers[i].log && this.logGap(own.log, wanted.log).extra > 0) return true;
      if (needsCommit(wanted) && own.commit > wanted.commit) return true;
      // A leader no longer asks for votes.
      const winner = wanted.vote === null ? undefined : now.servers[wanted.vote - 1];
      const hasVoted = own.term === wanted.term && own.vote === wanted.vote;
      if (isQuiet && !hasVoted && winner?.role === 'leader' && winner.term === wanted.term) return true;
      if (own.term < wanted.term) return false;
      if (own.vote !== null && own.vote !== wanted.vote) return true;
      return own.role === 'leader' && wanted.role !== 'leader';
    });
  }
}
