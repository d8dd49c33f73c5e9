/** The stage texts for a non-Raft protocol. */
import type { ProtocolId } from '../../engine/protocols/protocol-registry';
import type { ProtocolStageTexts, ProtocolTextOverrides, Texts } from '../../i18n';
import { EMPTY_SERVER_DETAIL_LABELS } from './server-labels';

/** @param describeMessage describes a message. By default, messages have no description. */
export function protocolStageTexts(
  texts: Texts,
  words: ProtocolStageTexts,
  protocol: string,
  describeMessage: ProtocolTextOverrides['describeMessage'] = () => '',
) {
  const says: Texts['stage']['says'] = ({ state, numbers }) => words.states[state]?.(numbers) ?? '';
  const statesWith = (number: number) => Object.values(words.states).map((say) => say([number, 5, 3]));
  const { app, common, stage } = texts;
  const tally = words.tallies[protocol];
  return {
    ...texts,
    protocolOverrides: {
      others: texts,
      name: words.names[protocol as ProtocolId],
      describeMessage,
      bundles: null,
    },
    app: { ...app, quiet: words.start },
    stage: {
      ...stage,
      ...EMPTY_SERVER_DETAIL_LABELS,
      ...words.status,
      says,
      states: statesWith(999),
      usualStates: statesWith(99),
      pausedRole: () => words.status.paused,
      describe: (id: number, state: string, _: number | null, rest: readonly string[]) =>
        common.parts([common.server(id), state, ...rest]),
      verdicts: {
        ...stage.verdicts,
        ...tally,
        counts: { ...stage.verdicts.counts, ...tally?.counts },
        messageLabels: words.messageLabels,
      },
      message: words.messageMarks,
      describeMessage: ({ message }) => describeMessage(message),
      chip: (number: number) => (number === 0 ? '' : (words.numbers[protocol]?.(number) ?? '')),
    } satisfies Texts['stage'],
  };
}
