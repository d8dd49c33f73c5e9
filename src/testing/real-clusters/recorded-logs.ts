/** The logs of the recorded clusters, with their ground truth. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { buildLogReport, LogFileReader, type LogReport } from '../../diagnose/logs';
import { findContradictions } from './find-contradictions';
import type { RealClusterGroundTruth } from './ground-truth';

const FOLDER = process.env.RAFTARIUM_CLUSTER_LOGS ?? 'src/testing/real-clusters/recorded';

export type MemberLog = { readonly name: string; readonly lines: readonly string[] };

export function loadScenario(scenario: string): { truth: RealClusterGroundTruth; logs: MemberLog[] } {
  const read = (name: string) => readFileSync(join(FOLDER, scenario, name));
  const logs = readdirSync(join(FOLDER, scenario))
    .filter((name) => name.endsWith('.gz'))
    .map((name) => ({ name: name.replace('.gz', ''), lines: gunzipSync(read(name)).toString().split('\n') }));
  const truth: RealClusterGroundTruth = JSON.parse(read('truth.json').toString());
  const brief = logs.flatMap(victoriesIn).filter(({ term }) => !truth.leaderships.some((one) => one.term === term));
  return { truth: { ...truth, leaderships: [...truth.leaderships, ...brief].sort((a, b) => a.term - b.term) }, logs };
}

/** The wins that a member logged itself. They are needed because a leadership may end before it is polled. */
function victoriesIn({ name, lines }: MemberLog): RealClusterGroundTruth['leaderships'] {
  return lines.flatMap((line) => {
    const [, date, time, term] = /(\d{4}.\d\d.\d\d).([\d:.]+).* became leader at term (\d+)/.exec(line) ?? [];
    if (term === undefined) return [];
    const at = Date.parse(`${date.replaceAll('/', '-')}T${time}Z`);
    return [{ member: name.replace('.log', ''), term: Number(term), from: at, to: at }];
  });
}

/** Throws if the report contradicts itself. */
export function reportOn(logs: readonly MemberLog[]): LogReport {
  const reader = new LogFileReader();
  for (const { name, lines } of logs) {
    reader.open(name);
    reader.feed(lines.join('\n'));
    reader.close();
  }
  const report = buildLogReport(reader);
  assert.deepEqual(findContradictions(report), []);
  return report;
}

export const SCENARIOS = readdirSync(FOLDER).flatMap((program) =>
  readdirSync(join(FOLDER, program)).map((one) => `${program}/${one}`),
);
