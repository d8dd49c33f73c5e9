import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  ACTION_TYPES,
  ARBITRARY_RUN_ACTIVE_DURATION,
  actionArbitrary,
  runArbitrary,
  timeArbitrary,
} from '../../testing/arbitrary/arbitrary-actions';
import { ms, testRun } from '../../testing/runs/simulator-test-helpers';
import { entryAt } from '../cluster-model';
import type { PersistentState } from '../raft';
import { allMessagesInFlight } from './apply-action';
import { hashCluster } from './cluster-hash';
import {
  directedLinkIndex,
  type Flight,
  isServerToServerPacket,
  type Packet,
  type SimulatedCluster,
} from './cluster-state';
import { withRecordedAction } from './edit-run';
import { advanceCluster, nextTransitionTime, simulateRaftRun } from './raft-adapter';
import { cloneRaftCluster, createRaftCluster } from './raft-cluster';
import type { Action, Run } from './run';
import type { Transition } from './transition-types';

const END = ARBITRARY_RUN_ACTIVE_DURATION + ms(500);
const some = { numRuns: 25 };
const digestOf = (run: Run, until: number) => hashCluster(simulateRaftRun(run, until));

function transitionsOf(run: Run, until: number): Transition[] {
  const transitions: Transition[] = [];
  simulateRaftRun(run, until, (transition) => transitions.push(transition));
  return transitions;
}

describe('a simulation', () => {
  test('gives the same result every time', async () => {
    await fc.assert(
      fc.property(runArbitrary, (run) => {
        expect(digestOf(run, END)).toBe(digestOf(structuredClone(run), END));
      }),
      some,
    );
  });

  test('is a prefix of a longer one', async () => {
    await fc.assert(
      fc.property(runArbitrary, timeArbitrary, (run, time) => {
        const [shorter, longer] = [transitionsOf(run, time), transitionsOf(run, END)];
        expect(JSON.stringify(shorter.map(plain))).toBe(JSON.stringify(longer.slice(0, shorter.length).map(plain)));
        expect(longer[shorter.length]?.at ?? END + 1).toBeGreaterThan(Math.min(time, END));
      }),
      some,
    );
  });

  test('in steps equals one in a single call', async () => {
    await fc.assert(
      fc.property(runArbitrary, fc.array(timeArbitrary, { maxLength: 8 }), (run, stops) => {
        const cluster = createRaftCluster(run);
        for (const stop of stops.sort((a, b) => a - b)) {
          nextTransitionTime(cluster, run);
          advanceCluster(cluster, run, stop);
        }
        advanceCluster(cluster, run, END);
        expect(hashCluster(cluster)).toBe(digestOf(run, END));
      }),
      some,
    );
  });

  test('gives the same result with and without an observer', async () => {
    await fc.assert(
      fc.property(runArbitrary, (run) => {
        expect(hashCluster(simulateRaftRun(run, END, () => {}))).toBe(digestOf(run, END));
      }),
      some,
    );
  });

  test('continues from a copy as from the original, and neither changes the other', async () => {
    await fc.assert(
      fc.property(runArbitrary, timeArbitrary, (run, time) => {
        const original = simulateRaftRun(run, time);
        const copy = cloneRaftCluster(original);
        const before = hashCluster(copy);
        advanceCluster(original, run, END);
        expect(hashCluster(copy)).toBe(before);
        const after = hashCluster(original);
        advanceCluster(copy, run, END);
        expect([hashCluster(copy), hashCluster(original)]).toEqual([after, after]);
      }),
      some,
    );
  });

  test("changes only leaders' lists in place; copies share all others", async () => {
    await fc.assert(
      fc.property(runArbitrary, (run) => {
        simulateRaftRun(run, END, (_, { hosts }) => {
          for (const { server } of hosts) {
            if (server.role === 'leader') continue;
            const { nextIndex, matchIndex, sentIndex, ackedStamp, heardAt, requests, reads } = server;
            // Freezing the lists makes any later mutation throw.
            for (const list of [nextIndex, matchIndex, sentIndex, ackedStamp, heardAt, requests, reads]) {
              if (Object.freeze(list).length > 0) throw new Error(`S${server.id} is not a leader but has lists`);
            }
          }
        });
      }),
      some,
    );
  });
});

describe('recording an action', () => {
  test('never changes the past', async () => {
    await fc.assert(
      fc.property(runArbitrary, fc.integer({ min: 1, max: END }), actionArbitrary, (run, time, action) => {
        const recorded = withRecordedAction(run, time, action);
        expect(digestOf(recorded, time - 1)).toBe(digestOf(run, time - 1));
        expect(recorded.actions.at(-1)).toEqual({ at: time, action });
      }),
      some,
    );
  });

  test('does not change the run, and action times strictly increase', async () => {
    await fc.assert(
      fc.property(runArbitrary, fc.integer({ min: 1, max: END }), actionArbitrary, (run, time, action) => {
        const copy = structuredClone(run);
        const times = withRecordedAction(run, time, action).actions.map(({ at }) => at);
        expect(times).toEqual([...new Set(times)].sort((a, b) => a - b));
        expect(run).toEqual(copy);
      }),
    );
  });
});

describe('transitions', () => {
  const always = (check: (transitions: readonly Transition[], run: Run) => void) =>
    fc.assert(
      fc.property(runArbitrary, (run) => check(transitionsOf(run, END), run)),
      some,
    );

  test('have strictly increasing times and consecutive numbers', async () => {
    await always((transitions) => {
      const wrong = transitions.find(
        ({ seq, at }, i) => seq !== i + 1 || !Number.isInteger(at) || at <= (transitions[i - 1]?.at ?? 0),
      );
      expect(wrong).toBeUndefined();
    });
  });

  test('of recorded actions happen exactly at their times', async () => {
    await always((transitions, run) => {
      const done = transitions.flatMap(({ at, action }) => (action === null ? [] : [{ at, action }]));
      const isRecorded = ({ at }: { at: number }) => run.actions.some((one) => one.at === at);
      expect(done.filter(isRecorded)).toEqual(run.actions);
      // The simulator acts by itself only to end the hold that a move by hand began.
      const held = run.actions.find(({ action }) => action.type === 'talk' || action.type === 'submit')?.at;
      for (const { at, action } of done.filter((one) => !isRecorded(one))) {
        expect(at).toBeGreaterThan(held ?? END);
        expect(['letRun', 'lead', 'expireTimer', 'askVote']).toContain(action.type);
      }
    });
  });

  test('have earlier causes', async () => {
    await always((transitions) => {
      const wrong = transitions.find(({ seq, cause, kind }) => cause >= seq || (kind === 'action' && cause !== 0));
      expect(wrong).toBeUndefined();
    });
  });

  test("start in the state in which the server's last one ended", async () => {
    await always((transitions) => {
      const last = new Map<number, Transition['after']>();
      for (const { server, before, after } of transitions) {
        if (server === null) continue;
        expect(before).toEqual(last.get(server) ?? before);
        last.set(server, after);
      }
    });
  });

  test('account for every message: each is sent, and then ends once or is still in transit', async () => {
    await fc.assert(
      fc.property(runArbitrary, (run) => {
        const open = new Map<number, Flight>();
        const cluster = simulateRaftRun(run, END, ({ kind, flight, events }) => {
          for (const event of events) {
            if (event.type === 'send' || event.type === 'duplicate') open.set(event.flight.key, event.flight);
            if (event.type === 'lose') expect(open.delete(event.flight.key)).toBe(true);
          }
          if (kind === 'deliver') expect(open.delete(flight?.key ?? 0)).toBe(true);
        });
        const left = allMessagesInFlight(cluster).map(({ key }) => key);
        expect(left.sort((a, b) => a - b)).toEqual([...open.keys()].sort((a, b) => a - b));
      }),
      some,
    );
  });
});

describe("the content of a server's messages", () => {
  test('is on its disk: term, vote and log (Figure 2, State)', async () => {
    await fc.assert(
      fc.property(runArbitrary, (anyRun) => {
        // An overridden decision may skip a disk write, and a wipe undoes one.
        const actions = anyRun.actions.filter(({ action }) => action.type !== 'decide' && action.type !== 'wipe');
        const run = { ...anyRun, actions };
        simulateRaftRun(run, END, ({ events }, { hosts }) => {
          for (const event of events) {
            if (event.type !== 'send' || !isServerToServerPacket(event.flight.packet)) continue;
            const { packet } = event.flight;
            expect(isBacked(packet, hosts[packet.from - 1].durable)).toBe(true);
          }
        });
      }),
      some,
    );
  });

  function isBacked(packet: Packet, disk: Readonly<PersistentState>): boolean {
    switch (packet.type) {
      case 'RequestVote':
        return disk.currentTerm === packet.term && disk.votedFor === packet.from;
      case 'RequestVoteResponse':
        return disk.currentTerm === packet.term && (!packet.voteGranted || disk.votedFor === packet.to);
      case 'AppendEntries': {
        const last = packet.prevLogIndex + packet.entries.length;
        return disk.currentTerm === packet.term && entryAt(disk.log, last) !== null;
      }
      case 'AppendEntriesResponse':
        return disk.currentTerm === packet.term && disk.log.index >= packet.matchIndex;
      default:
        return true;
    }
  }
});

describe('random draws', () => {
  test('of other messages and timers do not change when a message is dropped', async () => {
    await fc.assert(
      fc.property(runArbitrary, fc.integer({ min: 1, max: 100 }), (anyRun, message) => {
        // Changing a link's quality midway would change the meaning of a draw.
        const run = { ...anyRun, actions: [] };
        const [kept, dropped] = [run, withRecordedAction(run, ms(500), { type: 'drop', message })].map((each) =>
          drawn(each),
        );
        for (const [draw, value] of kept) expect(dropped.get(draw) ?? value).toBe(value);
      }),
      some,
    );
  });

  /** The random draws: latency and loss of each link's n-th message, and each election timer's n-th wait. */
  function drawn(run: Run): Map<string, string> {
    const found = new Map<string, string>();
    const sent: number[] = [];
    simulateRaftRun(run, ms(1500), ({ events }, { hosts }) => {
      for (const event of events) {
        if (event.type !== 'send' || !isServerToServerPacket(event.flight.packet)) continue;
        const { packet, sentAt, arrivesAt, dropReason } = event.flight;
        const at = directedLinkIndex(packet.from, packet.to);
        sent[at] = (sent[at] ?? 0) + 1;
        found.set(`link ${at}, ${sent[at]}`, `${arrivesAt - sentAt} ${dropReason}`);
      }
      for (const { id, electionDraws, electionAt, electionSetAt } of hosts) {
        const wait = electionAt - electionSetAt;
        if (wait < Number.POSITIVE_INFINITY) found.set(`timer ${id}, ${electionDraws}`, `${wait}`);
      }
    });
    return found;
  }
});

describe('digests', () => {
  test('differ as soon as something differs that could matter later', () => {
    const changes: ((cluster: SimulatedCluster) => void)[] = [
      (cluster) => cluster.time++,
      (cluster) => cluster.hosts[0].server.currentTerm++,
      (cluster) => (cluster.hosts[1].status = 'paused'),
      (cluster) => cluster.hosts[1].electionDraws++,
      (cluster) => cluster.hosts[2].electionAt++,
      (cluster) => (cluster.hosts[2].durable = { ...cluster.hosts[2].durable, votedFor: 5 }),
      (cluster) => cluster.hosts[3].store.values.set('x', 'other'),
      (cluster) => cluster.network.sent[12]++,
      (cluster) => (cluster.network.isolated = [true, false, false, false, false]),
      (cluster) => cluster.flights.pop(),
      (cluster) => (cluster.clients[0].serial += 1),
    ];
    const run = testRun({ clients: { interval: ms(20) } });
    const digests = changes.map((change) => {
      const cluster = simulateRaftRun(run, ms(2000));
      change(cluster);
      return hashCluster(cluster);
    });

    expect(new Set([digestOf(run, ms(2000)), ...digests]).size).toBe(changes.length + 1);
  });
});

test('arbitrary runs cover every action', async () => {
  const actions = new Set<Action['type']>();
  for (const run of await fc.sample(runArbitrary, { numRuns: 80, seed: 7 })) {
    for (const { action } of run.actions) actions.add(action.type);
  }

  expect(ACTION_TYPES.filter((type) => !actions.has(type))).toEqual([]);
});

/**
 * Reduces a transition to data that's quick to compare. Its logs are cut down to their last index and term, because
 * entries link to their whole history.
 */
function plain({ before, after, events, ...rest }: Transition): unknown {
  const short = (summary: Transition['before']) =>
    summary === null
      ? null
      : { ...summary, log: [summary.log.index, summary.log.term], snapshot: summary.snapshot?.last.index };
  const kinds = events.map((event) => (event.type === 'send' ? event.flight.key : event.type));
  const { flight, ...others } = rest;
  return { ...others, flight: flight?.key ?? null, before: short(before), after: short(after), kinds };
}
