import { expect, test } from 'vitest';
import { emptyRun } from '../../engine/protocols/default-config';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import { BUILT_IN_PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import { withRecordedAction } from '../../engine/sim';
import { createFakeEnvironment } from '../../store/fake-environment';
import { SpacetimeDiagramController } from './diagram-controller';

test.each(BUILT_IN_PROTOCOL_IDS)('%s: no panel lies over the details of an event that one chooses', async (id) => {
  await loadProtocol(id);
  const { store } = createFakeEnvironment({ reduced: true });
  store.openRun(withRecordedAction(emptyRun(id, 7, 5), 100_000, { type: 'crash', server: 1 }), 200_000);
  const driver = new SpacetimeDiagramController(store);
  const end = driver.start();
  store.showPanel('branches');
  driver.choose(-1);
  expect(store.getState().view.panel).toBe('branches');
  driver.choose(0);
  expect(store.getState().view.panel).toBeNull();
  end();
  store.dispose();
});
