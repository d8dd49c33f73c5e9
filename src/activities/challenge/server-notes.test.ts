import { expect, test } from 'vitest';
import { challengeInstanceOf } from '../../content/challenges';
import { shortLogCandidateChallenge } from '../../content/challenges/kinds/elections';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { serverNoteValues } from './server-notes';

test.each([1, 2, 3, 4, 5, 6])(
  'in variant %i, the server that’s made to time out has the least time left',
  (variant) => {
    const { run, instant, notes } = challengeInstanceOf(shortLogCandidateChallenge, variant);
    const trace = createTrace(run);
    const left = serverNoteValues(notes, frameAt(trace, instant)).map((value) => value ?? Number.POSITIVE_INFINITY);
    const least = Math.min(...left);
    expect(frameAt(trace, instant + (least + 1) * 1000).servers.map(({ role }) => role === 'candidate')).toEqual(
      left.map((value) => value === least),
    );
  },
);
