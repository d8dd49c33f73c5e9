import { expect, test } from 'vitest';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { stepsOfLesson } from '../../../steps/scenario-steps';
import { stillOfStep } from '../../../steps/step-stage';
import { lessonOrThrow } from '../../../testing/runs/scenario-helpers';
import { en } from '../../../testing/wording';
import { describeInLines } from '../describe-marks';
import { stagePicture } from '../stage-picture';

const { stage: texts } = loadAllTextsSync('en');

function turnAfter(setup: string, who = 'S1') {
  const text = `${setup}\n> Asks.\nabout messages\nturn ${who}: Well?\n- [x] Yes\n- [ ] No\nif No: Wrong.\n> Right.`;
  const steps = stepsOfLesson(lessonOrThrow(text));
  const [question, answer] = steps.slice(-2).map((step) => {
    const still = stillOfStep(step, steps);
    const { marks } = stagePicture(still, null, { size: { width: 1200, height: 480 }, texts });
    return { still, marks, said: describeInLines(still, { texts }).join('\n') };
  });
  return { question, answer };
}

const LEADER = 'S1: 1:x←a |, leader\nS2: 1 |\nS3: 1 |\ndelay 10 ms';
const CUT_OFF = `${LEADER}\nhide unknown\ncut S1 | S2 S3`;

test('two clusters that a server cannot tell apart look and sound alike until it has decided', () => {
  const [calm, replaced] = [
    turnAfter(`${CUT_OFF}\nheal\nhide clock logs`),
    turnAfter(`${CUT_OFF}\nelect S3\ncrash S2\nhide clock logs`),
  ];
  const withoutTimers = ({ marks, said }: typeof calm.question) => [marks.filter(({ type }) => type !== 'rim'), said];
  expect(withoutTimers(replaced.question)).toEqual(withoutTimers(calm.question));
  expect(replaced.question.said).toContain(en.decisionCard.spoken.unknown(3));
  expect(replaced.answer.said).toContain(en.decisionCard.spoken.server(3, 'up', en.stage.role.leader, 2));
});

test('a leader knows a copy only when it is confirmed', () => {
  const setup = `${LEADER}\ndelay S3 to S1 50 ms\nhide unknown\nwrite x←b at S1, until S3 hears\ngo on until sent`;
  const holders = ({ marks }: ReturnType<typeof turnAfter>['question']) =>
    marks.flatMap(({ key }) => /^cell (\d) 2 /.exec(key)?.[1] ?? []).join();
  const { question, answer } = turnAfter(setup);
  expect([holders(question), holders(answer)]).toEqual(['1,2', '1,2,3']);
});

test('a client knows only its own requests', () => {
  const setup = `${LEADER}\nhide unknown\nwrite x←b at S1, answer lost\nwrite x←c at S1, from client 2`;
  const { question, answer } = turnAfter(setup, 'client');
  expect(question.said).toContain('x←b');
  expect(question.said).not.toMatch(/x←c|leader/);
  expect(answer.said).toContain('x←c');
});

test('a reader who takes over sees the whole cluster', () => {
  const { still } = turnAfter(`${CUT_OFF}\nelect S3`).question;
  const said = describeInLines({ ...still, view: { ...still.view, subject: undefined } }, { texts });
  expect(said.join()).toContain(en.decisionCard.spoken.server(3, 'up', en.stage.role.leader, 2));
});

test('without the line, a turn shows the whole cluster', () => {
  expect(turnAfter(`${LEADER}\ncut S1 | S2 S3\nelect S3`).question.said).toContain(
    en.decisionCard.spoken.server(3, 'up', en.stage.role.leader, 2),
  );
});
