import { describe, expect, test } from 'vitest';
import { listedScenariosOf } from '../../content/scenario-registry';
import { SCENARIOS } from '../../content/scenarios';
import { emptyRun } from '../../engine/protocols/default-config';
import { findProtocolKit, loadAllProtocols } from '../../engine/protocols/kit-registry';
import { NON_RAFT_PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import type { ProtocolKit } from '../../engine/trace/protocol-kit';
import {
  DIALOG_TEXTS,
  LANGUAGES,
  type LazyCache,
  NOTICE_TEXTS,
  PROTOCOL_TEXTS,
  SCENARIO_CLIMAX_TEXTS,
  SCENARIO_TEXTS,
  type Texts,
} from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { withProtocolTextOverrides } from '../../i18n/texts-context';
import { protocolPageTexts } from '../../picture/texts/protocol-page-texts';

await loadAllProtocols();

describe.each(['raft', ...NON_RAFT_PROTOCOL_IDS])('the panels of %s', (protocol) => {
  const { switches, topics = { switches }, safetyPropertiesOf } = findProtocolKit(protocol) as ProtocolKit;
  const scenarios = listedScenariosOf(protocol);

  test('list each rule under one topic, and each scenario once', () => {
    expect(Object.values(topics).flat().sort()).toEqual([...switches].sort());
    expect(new Set(scenarios.map(({ id }) => id)).size).toBe(scenarios.length);
  });

  test.each(LANGUAGES)('have words for its rules, promises and scenarios in %s', async (language) => {
    const page: Texts = loadAllTextsSync(language);
    const texts = protocol === 'raft' ? page : protocolPageTexts(page, await PROTOCOL_TEXTS.load(language), protocol);
    const words = async <Words>(part: LazyCache<Words>) =>
      withProtocolTextOverrides(texts, part, await part.load(language));
    const more = await words(DIALOG_TEXTS);
    const { safety } = await words(NOTICE_TEXTS);
    const lacking = (ids: readonly string[], all: object) => ids.filter((id) => !Object.hasOwn(all, id));
    expect(lacking(switches, more.switches)).toEqual([]);
    expect(lacking(safetyPropertiesOf(emptyRun(protocol, 1, 5)), safety.properties)).toEqual([]);
    const ids = scenarios.map(({ id }) => id);
    expect(lacking(ids, await words(SCENARIO_TEXTS)), 'name them in `scenes`').toEqual([]);
    expect(lacking(ids, more.scenarios.notes), 'say what they show').toEqual([]);
    expect(
      lacking(
        scenarios.map(({ topic }) => topic),
        more.scenarios.topics,
      ),
    ).toEqual([]);
    if (protocol !== 'raft') expect(lacking(ids, await words(SCENARIO_CLIMAX_TEXTS))).toEqual([]);
  });
});

test.each(LANGUAGES)('every scenario has a name in %s, also those of chapters', (language) => {
  const { scenes } = loadAllTextsSync(language);
  const nameless = SCENARIOS.filter(({ id }) => !Object.hasOwn(scenes, id)).map(({ id }) => id);
  expect(nameless, 'name these scenarios in `scenes` of scenes.ts').toEqual([]);
});
