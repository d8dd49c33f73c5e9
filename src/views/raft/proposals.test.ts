import { expect, test } from 'vitest';
import { createRaftRun, SECOND, withRecordedAction } from '../../engine/sim';
import { createTrace, forkTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { ProposalId } from '../../i18n/situation-text-params';
import { PROPOSALS, rehearse } from './proposals';

test.each([1, 2])('one after the other, each proposal comes to its finding (seed %i)', (seed) => {
  let trace: Trace = createTrace(createRaftRun(seed));
  let time = SECOND;
  for (const id of Object.keys(PROPOSALS) as ProposalId[]) {
    const plan = rehearse(id, trace, time, (action) => forkTrace(trace, withRecordedAction(trace.run, time, action)));
    expect(plan.server, id).not.toBeNull();
    trace = forkTrace(trace, plan.run);
    time = plan.end + 2 * SECOND;
  }
});
