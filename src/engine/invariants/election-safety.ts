import type { ServerId, Term } from '../cluster-model';
import type { SimulatedCluster, Transition } from '../sim';
import { BEFORE_THE_RUN, knownAtStart } from './known-at-start';
import {
  addRecentItem,
  createProofStep,
  createViolation,
  findRecentItem,
  NO_RECENT_ITEMS,
  type ProofStep,
  type RecentItems,
  type SafetyPropertyCheck,
  type Violation,
} from './safety-property';

/**
 * Whether the server acts as the leader of this term, by appending an entry from the term or sending AppendEntries in
 * it.
 */
function leads({ events, before, after }: Transition, term: Term): boolean {
  const isLonger = (after?.log.index ?? 0) > (before?.log.index ?? 0) && after?.log.term === term;
  return (
    isLonger ||
    events.some(
      (event) =>
        event.type === 'send' && event.flight.packet.type === 'AppendEntries' && event.flight.packet.term === term,
    )
  );
}

interface Win {
  readonly term: Term;
  readonly server: ServerId;
  readonly voters: readonly ServerId[];
  readonly step: ProofStep;
}

/** How many elections and votes to remember. This assumes that two leaders of one term are elected close together. */
const WINS = 200;
const VOTES = 100;

/**
 * Election Safety (Figure 3, §5.2): at most one leader can be elected in a term. A leader that adopts a newer term
 * without stepping down counts as a leader of that term too, once it acts as one.
 */
export class ElectionSafetyCheck implements SafetyPropertyCheck {
  private wins: RecentItems<Win> = NO_RECENT_ITEMS;
  private votes: RecentItems<ProofStep> = NO_RECENT_ITEMS;
  /** The highest term with a leader so far. */
  private highest: Term = 0;
  /** Leaders that adopted a newer term. They may still step down: a recording may report term and role separately. */
  private adoptedTerms: readonly Win[] = [];

  /** Records the leaders that the run starts with. */
  constructor(start?: SimulatedCluster) {
    for (const { server, term, hasLed } of knownAtStart(start)) {
      if (!hasLed) continue;
      const step = createProofStep('elected', BEFORE_THE_RUN, { server, term });
      this.wins = addRecentItem(this.wins, { term, server, voters: [], step }, WINS);
      this.highest = Math.max(this.highest, term);
    }
  }

  clone(): ElectionSafetyCheck {
    return Object.assign(new ElectionSafetyCheck(), this);
  }

  check(transition: Transition, cluster: SimulatedCluster): Violation | null {
    const { server, before, after } = transition;
    if (server === null || before === null || after === null) return null;
    const { votedFor: other, currentTerm: term } = after;
    if (other !== null && (before.votedFor !== other || before.currentTerm !== term)) {
      this.votes = addRecentItem(this.votes, createProofStep('voted', transition, { server, other, term }), VOTES);
    }
    if (after.role !== 'leader') {
      if (this.adoptedTerms.length > 0) this.adoptedTerms = this.adoptedTerms.filter((one) => one.server !== server);
      return null;
    }
    if (before.role === 'leader') return this.leadOn(transition, server, before.currentTerm, term);
    const voters = cluster.hosts[server - 1].server.votesGranted.slice();
    return this.win(transition, {
      term,
      server,
      voters,
      step: createProofStep('elected', transition, { server, term }),
    });
  }

  private leadOn(transition: Transition, server: ServerId, before: Term, term: Term): Violation | null {
    if (term > before) {
      const step = createProofStep('ledOn', transition, { server, term });
      this.adoptedTerms = [
        ...this.adoptedTerms.filter((one) => one.server !== server),
        { term, server, voters: [], step },
      ];
    }
    const one = this.adoptedTerms.find((win) => win.server === server && win.term === term);
    if (one === undefined || !leads(transition, term)) return null;
    this.adoptedTerms = this.adoptedTerms.filter((win) => win !== one);
    return this.win(transition, one);
  }

  private win(transition: Transition, win: Win): Violation | null {
    const { term, server } = win;
    const other =
      term > this.highest ? null : findRecentItem(this.wins, (one) => one.term === term && one.server !== server);
    this.wins = addRecentItem(this.wins, win, WINS);
    this.highest = Math.max(this.highest, term);
    if (other === null) return null;
    const text = `S${other.server} and S${server} both led term ${term}`;
    const proof = [...this.doubleVote(other, win), other.step, win.step];
    return createViolation('electionSafety', transition, [other.server, server], text, proof);
  }

  /** The votes of the last server that voted for both leaders; empty if the remembered votes show no such server. */
  private doubleVote(one: Win, other: Win): ProofStep[] {
    const voteFor = ({ server, term, voters }: Win, passes: (voter: ServerId) => boolean) =>
      findRecentItem(this.votes, (vote) => {
        const voter = vote.server as ServerId;
        return vote.other === server && vote.term === term && voters.includes(voter) && passes(voter);
      });
    const first = (voter: ServerId) => voteFor(one, (same) => same === voter);
    const second = voteFor(other, (voter) => first(voter) !== null);
    return second === null ? [] : [first(second.server as ServerId) as ProofStep, second];
  }
}
