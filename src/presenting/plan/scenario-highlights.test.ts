import { expect, test } from 'vitest';
import { listedScenariosOf } from '../../content/scenario-registry';
import { NON_RAFT_PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import { createTrace, extendTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { nonRaftProtocolTexts } from '../../i18n/en/protocols/protocols';
import { protocolRoundNarrator } from '../../views/explain/protocol-round-narrator';
import { loadLectureScenarioHighlights } from './scenario-highlights';

test.each(NON_RAFT_PROTOCOL_IDS)('%s: no step is told as the start, and no step is about routine', async (protocol) => {
  for (const { id, open } of listedScenariosOf(protocol)) {
    const { run, until } = open();
    const trace = createTrace(run);
    extendTrace(trace, until);
    const told = transitionsBetween(trace, 0, until).map(
      (step) => protocolRoundNarrator(nonRaftProtocolTexts).explain(trace, step).why,
    );
    expect(told, id).not.toContain(nonRaftProtocolTexts.start);
    const captions = (await loadLectureScenarioHighlights(id, trace, until, 'en'))?.firsts.map(
      ({ caption }) => caption,
    );
    expect(captions?.length, id).toBeGreaterThan(0);
    expect(captions, id).not.toContain(nonRaftProtocolTexts.routine);
  }
});
