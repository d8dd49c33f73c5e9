/** Builds the page's texts for a protocol other than Raft, replacing Raft-specific wording with the protocol's. */
import {
  CLIENT_TEXTS,
  DIALOG_TEXTS,
  EXPLANATION_TEXTS,
  NOTICE_TEXTS,
  PLAYBACK_TOOL_TEXTS,
  type ProtocolTextOverrides,
  type ProtocolTexts,
  SCENARIO_CLIMAX_TEXTS,
  SCENARIO_TEXTS,
  type Texts,
} from '../../i18n';
import { legendMessageExamples, messageSentence } from './protocol-sentences';
import { protocolStageTexts } from './protocol-stage-texts';

/** A protocol's overrides for the text bundles that panels load. */
function insteadOf(words: ProtocolTexts, protocol: string): ReadonlyMap<unknown, object> {
  const scenes = Object.entries(words.scenes).map(([id, scene]) => [`${protocol}/${id}`, scene] as const);
  const of = <Said>(say: (scene: (typeof scenes)[number][1]) => Said) =>
    Object.fromEntries(scenes.map(([id, scene]) => [id, say(scene)]));
  const doubts = words.doubts[protocol] ?? '';
  const tally = words.tallyMeanings[protocol];
  return new Map<unknown, object>([
    [EXPLANATION_TEXTS, tally === undefined ? {} : { marks: { strip: () => tally } }],
    [CLIENT_TEXTS, { toAnybody: words.receivers[protocol], more: words.writing.more }],
    [SCENARIO_CLIMAX_TEXTS, of(({ see, tryIt }) => ({ sees: see, tries: tryIt }))],
    [
      DIALOG_TEXTS,
      {
        legend: {
          ...words.legend,
          precandidate: doubts,
          lanePrecandidate: doubts,
          ...(words.cellNumbers[protocol] ?? { cell: 'x=5', numbered: '' }),
        },
        app: { timing: words.timing, panels: { write: words.writing.title } },
        rules: { intro: words.noRules[protocol] ?? words.rulesAbout },
        scenarios: { notes: of(({ see }) => see) },
        switches: words.switches,
      },
    ],
    [
      NOTICE_TEXTS,
      {
        safety: { properties: { ...words.promises, ...words.promisesOf[protocol] } },
        stops: {
          names: {
            number: words.numberNames[protocol] ?? '',
            commit: words.decided,
            becomes: words.becomes,
            roles: words.roles,
          },
        },
      },
    ],
    [SCENARIO_TEXTS, of(({ title }) => title)],
    [PLAYBACK_TOOL_TEXTS, { beside: { facets: { ...words.facets, term: words.numberNames[protocol] ?? '' } } }],
  ]);
}

export function protocolPageTexts(texts: Texts, words: ProtocolTexts, protocol: string): Texts {
  const describeMessage: ProtocolTextOverrides['describeMessage'] = (message) =>
    messageSentence(words, protocol, message);
  const first = protocolStageTexts(texts, words, protocol, describeMessage);
  const { app, tables } = texts;
  return {
    ...first,
    protocolOverrides: {
      ...first.protocolOverrides,
      examples: (kit) => legendMessageExamples(words, kit),
      bundles: insteadOf(words, protocol),
    },
    actions: { ...texts.actions, compose: { label: words.writing.open } },
    app: {
      ...first.app,
      header: {
        ...app.header,
        run: (scenario, seed) => `${first.protocolOverrides.name} · ${app.header.run(scenario, seed)}`,
      },
    },
    tables: {
      ...tables,
      timeline: {
        ...tables.timeline,
        legend: { ...tables.timeline.legend, ...words.momentKinds },
        now: (time, _, leader) => tables.timeline.now(time, 0, leader),
        mark: (facts) => tables.timeline.mark({ ...facts, said: words.moments[facts.kind] }),
      },
    },
  } as Texts;
}
