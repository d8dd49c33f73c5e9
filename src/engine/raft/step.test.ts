import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  faultyOptionsArbitrary,
  isPlausibleInput,
  nonsenseInputsArbitrary,
  optionsArbitrary,
  plausibleInputsArbitrary,
  serverArbitrary,
} from '../../testing/arbitrary/arbitrary-input';
import { allSentMessages, termsOf } from '../../testing/runs/raft-test-helpers';
import { runsOf } from '../../testing/seeded-sample';
import { majoritySize } from './configuration';
import type { EffectSink, ServerInput } from './effects';
import { entryAt, termAt } from './log';
import { cloneServer, type RaftServer } from './server';
import { type ServerStepResult, stepServer, stepServerInPlace } from './step';

/** Runs the inputs and inspects each step together with the server before it. */
function watch(
  start: RaftServer,
  inputs: readonly ServerInput[],
  look: (before: RaftServer, taken: ServerStepResult, input: ServerInput) => void,
) {
  let current = start;
  for (const input of inputs) {
    if (!isPlausibleInput(current, input)) continue;
    const taken = stepServer(current, input);
    look(current, taken, input);
    current = taken.server;
  }
}

function always(look: (before: RaftServer, taken: ServerStepResult, input: ServerInput) => void, numRuns = 200) {
  return fc.assert(
    fc.property(serverArbitrary(optionsArbitrary), plausibleInputsArbitrary, (start, inputs) =>
      watch(start, inputs, look),
    ),
    { numRuns: runsOf(numRuns) },
  );
}

describe('a step', () => {
  test('never throws, whatever the message and the broken rules', async () => {
    await fc.assert(
      fc.property(serverArbitrary(faultyOptionsArbitrary), nonsenseInputsArbitrary, (start, inputs) => {
        let current = start;
        for (const input of inputs) current = stepServer(current, input).server;
      }),
      { numRuns: runsOf(1000) },
    );
  });

  test('does not change the server passed in', async () => {
    await always((before, taken, input) => {
      const copy = cloneServer(before);
      expect(stepServer(before, input)).toEqual(taken);
      expect(before).toEqual(copy);
    }, 100);
  });

  test('in place has the same result', async () => {
    await always((before, taken, input) => {
      const inPlace = cloneServer(before);
      stepServerInPlace(inPlace, input, NO_EFFECTS);
      expect(inPlace).toEqual(taken.server);
    }, 100);
  });
});

describe('after any inputs', () => {
  test('currentTerm, commitIndex and lastApplied have not decreased', async () => {
    await always((before, { server: after }) => {
      expect(after.currentTerm).toBeGreaterThanOrEqual(before.currentTerm);
      expect(after.commitIndex).toBeGreaterThanOrEqual(before.commitIndex);
      expect(after.lastApplied).toBeGreaterThanOrEqual(before.lastApplied);
      expect(after.lastApplied).toBeLessThanOrEqual(after.commitIndex);
    });
  });

  test('a vote was cleared or changed only by a newer term', async () => {
    await always((before, { server: after }) => {
      if (after.currentTerm === before.currentTerm && before.votedFor !== null) {
        expect(after.votedFor).toBe(before.votedFor);
      }
    });
  });

  test("matchIndex is below nextIndex, and a leader's own matchIndex is its last index", async () => {
    await always((_, { server: { id, role, log, matchIndex, nextIndex, configuration } }) => {
      expect(matchIndex.length).toBe(role === 'leader' ? configuration.voters.length + 1 : 0);
      if (role !== 'leader') return;
      for (const voter of configuration.voters) expect(matchIndex[voter]).toBeLessThan(nextIndex[voter]);
      expect([matchIndex[id], nextIndex[id]]).toEqual([log.index, log.index + 1]);
    });
  });

  test('matchIndex has not decreased during a term of leadership', async () => {
    await always((before, { server: after }) => {
      if (before.role !== 'leader' || after.role !== 'leader') return;
      for (const [id, index] of before.matchIndex.entries()) {
        expect(after.matchIndex[id]).toBeGreaterThanOrEqual(index);
      }
    });
  });

  test('terms never decrease along a log, and none is newer than the current term', async () => {
    await always((_, { server: { log, currentTerm } }) => {
      const terms = termsOf(log);
      expect(terms).toEqual(terms.slice().sort((a, b) => a - b));
      expect(log.term).toBeLessThanOrEqual(currentTerm);
    });
  });

  test('a leader leads until its term ends, and only appends', async () => {
    await always((before, { server: after, rules }) => {
      if (before.role !== 'leader' || after.currentTerm !== before.currentTerm) return;
      // Unless CheckQuorum notices that it has lost the majority (D§6.2).
      expect(after.role).toBe(rules.includes('quorumLost') ? 'follower' : 'leader');
      expect(entryAt(after.log, before.log.index)).toBe(before.log);
    });
  });

  test('a candidate has voted for itself, and a leader has the votes of a majority', async () => {
    await always((_, { server: { id, role, votedFor, votesGranted, configuration, leader } }) => {
      if (role === 'follower' || role === 'precandidate') return;
      expect(votedFor).toBe(id);
      expect(new Set(votesGranted).size).toBe(votesGranted.length);
      if (role === 'leader') {
        expect(leader).toBe(id);
        expect(votesGranted.length).toBeGreaterThanOrEqual(majoritySize(configuration));
      }
    });
  });

  test('changes are on disk before anything is sent', async () => {
    await always((before, { server: after, effects }) => {
      const isChanged =
        after.currentTerm !== before.currentTerm || after.votedFor !== before.votedFor || after.log !== before.log;
      const compacts = after.snapshot !== before.snapshot;
      const kinds = effects.map(({ type }) => type);
      const speaks = kinds.findIndex((type) => type === 'send' || type === 'respond');
      const writes = kinds.indexOf('persist');
      expect(writes >= 0).toBe(isChanged || compacts);
      if (isChanged && speaks >= 0) expect(writes).toBeLessThan(speaks);
    });
  });

  test('entries are applied one by one', async () => {
    await always((before, { server: after, effects }) => {
      const applied = effects.flatMap((effect) => (effect.type === 'apply' ? [effect.entry.index] : []));
      expect(applied).toEqual(applied.map((_, i) => before.lastApplied + 1 + i));
      expect(after.lastApplied).toBe(before.lastApplied + applied.length);
    });
  });

  test('messages carry the current term, go to other servers, and describe the log correctly', async () => {
    await always((_, { server: { id, currentTerm, log, commitIndex }, effects }) => {
      for (const sent of allSentMessages(effects)) {
        expect([sent.from, sent.term]).toEqual([id, currentTerm]);
        expect(sent.to).not.toBe(id);
        if (sent.type === 'RequestVote') expect([sent.lastLogIndex, sent.lastLogTerm]).toEqual([log.index, log.term]);
        if (sent.type !== 'AppendEntries') continue;
        expect(sent.prevLogTerm).toBe(termAt(log, sent.prevLogIndex));
        expect(sent.leaderCommit).toBeLessThanOrEqual(commitIndex);
        for (const [i, entry] of sent.entries.entries()) expect(entry).toBe(entryAt(log, sent.prevLogIndex + 1 + i));
      }
    });
  });
});

const ignore = (): void => {};
const NO_EFFECTS: EffectSink = {
  persist: ignore,
  send: ignore,
  setTimer: ignore,
  clearTimer: ignore,
  apply: ignore,
  takeSnapshot: ignore,
  restore: ignore,
  respond: ignore,
  rule: ignore,
};
