import { entriesBetween } from '../../engine/raft';
import { compileLesson, type Lesson } from '../../engine/scenario-text';
import { type Microseconds, type Run, simulateRaftRun } from '../../engine/sim';
import { scenarioErrorTexts } from '../../i18n/en/scenario-text/scenario-errors';

export function lessonOrThrow(text: string): Lesson {
  const lesson = compileLesson(text);
  if (!lesson.ok) throw new Error(scenarioErrorTexts.error(lesson.error));
  return lesson.value;
}

/** Summarizes the servers at a given time, with a short string for each field. */
export function clusterFacts(run: Run, time: Microseconds) {
  const { hosts, clients } = simulateRaftRun(run, time);
  const logs = hosts.map(({ server: { log } }) => entriesBetween(log, 1, log.index));
  const wordOf = ({ command }: (typeof logs)[0][0]) =>
    command.type === 'client' && 'value' in command.operation ? command.operation.value : command.type;
  return {
    roles: hosts
      .map(({ status, server }) => (status === 'crashed' ? 'down' : server.role[0] + server.currentTerm))
      .join(' '),
    terms: logs.map((log) => log.map(({ term }) => term).join('') || '-').join(' '),
    words: logs.map((log) => log.map(wordOf).join(' ') || '-').join(' / '),
    commits: hosts.map(({ server }) => server.commitIndex).join(' '),
    values: hosts.map(({ store }) => store.values.get('x') ?? '-').join(' '),
    /** Each client's recent answers, with `?` for a pending request. */
    answers: clients
      .map(({ recent, pending }) =>
        [...recent.map(({ value }) => value ?? 'done'), ...pending.map(() => '?')].join(' '),
      )
      .join(' / '),
  };
}
