import { expect, test } from 'vitest';
import { compileLesson, compileScenario } from '../compile/compile-scenario';
import { isScenarioText } from '../read-run';

function errorOf(lines: string) {
  const result = compileLesson(lines.replaceAll(' / ', '\n'));
  return result.ok ? null : `${result.error.type} ${result.error.line}`;
}

test.each([
  ['sequenceDiagram / participant P / P->>Q: may I lead?', 1],
  ['```mermaid / %%{init: {}}%% / sequenceDiagram / A->>B: hi / ```', 3],
  ['@startuml / Alice -> Bob : hello / @enduml', 1],
  ['servers 3 / S1->>S2: RequestVote', 2],
  ['servers 3 / S1 times out / S2-->>-S1: yes', 3],
  ['servers 3 / S1 -x S2: AppendEntries', 2],
  ['servers 3 / S1 <-- S2 : ok', 2],
  ['servers 3 / Note over S1: becomes the leader', 2],
  ['领导者->>跟随者：心跳', 1],
  ['autonumber / Follower 1->Leader: ack / Leader->Client: ok', 2],
])('another tool’s diagram is recognized: %s', (lines, line) => expect(errorOf(lines)).toBe(`diagramSyntax ${line}`));

test('pasted Mermaid is read as a scenario, so that it gets that error', () =>
  expect(isScenarioText('sequenceDiagram\n  P->>Q: hi')).toBe(true));

test.each(['as sequence', 'as a sequence diagram', 'as diagram', 'figure sequence', 'show mermaid', '排成时序图'])(
  '“%s” is told where the diagram is',
  (line) => expect(errorOf(`servers 3 / ${line} / S1 times out`)).toBe('sequenceView 2'),
);

test('an arrow in a caption or an action doesn’t hide another error', () =>
  expect(errorOf('servers 3 / > S1->S2: vote / > S2->S1: yes / cut S1 -> S9')).toBe('unknownServer 4'));

test.each([
  ['Lagging Follower: 1', 'crash Lagging Follower'],
  ['Lagging Follower: 1', 'lagging follower times out'],
  ['Slow Candidate (term 2): 1', 'cut Slow Candidate | S1 S2'],
  ['Follower C: 1', 'focus S1, Follower C\ncrash Follower C'],
  ['Old Leader: 1', 'elect S1\ncrash Old Leader'],
])('the row “%s” can be called by both words: %s', (row, line) => {
  const actionsOf = (lines: string) => {
    const compiled = compileScenario(`S1: 1\nS2: 1\n${row}\n${lines}`);
    return compiled.ok ? compiled.value.run.actions : expect.fail(JSON.stringify(compiled.error));
  };
  expect(actionsOf(line)).toEqual(actionsOf(line.replace(/ (?:follower|candidate|leader)/gi, '')));
});
