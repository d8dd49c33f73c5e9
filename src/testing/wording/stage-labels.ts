/** The labels and accessible names of things in the picture. */
import type { MessageSymbol } from '../../engine/cluster-model';
import type { DecisionView } from '../../engine/trace/decision-evidence';
import { board, decisionCard, stage } from './en';
import { ANY, ANY_TEXT, facts, matching, startingWith } from './patterns';

const STATES = { ...stage.role, ...stage.standing, crashed: stage.crashed };
export type ServerState = keyof typeof STATES;

/** The start of a server's accessible name, such as "S3, leader, term 4". */
export const describeServer = (id: number, state: ServerState, term: number | null = null) =>
  stage.describe(id, STATES[state], term, []);

export const serverLabel = (id: number, state: ServerState, term?: number) =>
  startingWith(describeServer(id, state, term));

export const inState = (state: ServerState) => serverLabel(ANY, state);

export const messageLabel = (kind: MessageSymbol, from: number, to: number, term = ANY) =>
  startingWith(stage.describeMessage(facts({ kind, term, message: facts({ from, to }) })));

/** The description of a partition, whatever its sides. */
export const PARTITIONED = matching(decisionCard.spoken.partition([[1], [2]]).replaceAll(/S\d/g, ANY_TEXT));

const TALKS = ['send', 'stand', 'ask'] as const;

/** Patterns for the labels of the two buttons that make one server contact another on a puzzle's board. */
export const talkButtons = (from: number, to: number) => [
  startingWith(...TALKS.map((kind) => board.choose(kind, from))),
  startingWith(...TALKS.map((kind) => board.talk(kind, from, to, ANY))),
];

/** The label for a server's decision, such as "S1 steps down". */
export const verdictOf = (
  server: number,
  question: DecisionView['question'],
  answer: DecisionView['answer'] = 'yes',
  asker: number | null = null,
) => decisionCard.decided(facts({ server, question, answer, asker }));
