/**
 * An independent checker for raft-trace/1, which takes JSON Lines and returns violations. It's based on the format, the
 * paper, and the dissertation, and shares no code with the engine, so when the two disagree, either may be wrong. How
 * long a server must ignore vote requests after hearing from its leader is checked only if the trace gives the
 * `electionTimeout`.
 */
import { CheckerCluster } from './checker-cluster';
import { TraceLinearizabilityChecker } from './linearizability-checker';
import { isObject, type JsonLine, type TraceCheckerRuleId, type TraceViolation } from './trace-line-fields';

export type { TraceViolation } from './trace-line-fields';

/** At most `most` violations in a trace. They're in line order, except that linearizability violations come last. */
export function checkTrace(text: string, most = 20): TraceViolation[] {
  const lines = text.split('\n').filter((line) => line !== '');
  const checker = new Checker();
  for (const line of lines) {
    checker.line(line);
    if (checker.violations.length >= most) break;
  }
  checker.end();
  return checker.violations.slice(0, most);
}

const NETWORK = ['drop', 'duplicate', 'partition', 'cut', 'uncut', 'heal'];

class Checker {
  readonly violations: TraceViolation[] = [];
  private number = 0;
  private readonly clients = new TraceLinearizabilityChecker();
  private cluster: CheckerCluster;

  constructor() {
    this.cluster = new CheckerCluster({}, this.report);
  }

  readonly report = (rule: TraceCheckerRuleId, text: string): void => {
    this.violations.push({ line: this.number, rule, text });
  };

  line(text: string): void {
    this.number++;
    const line: unknown = parse(text);
    if (!isObject(line)) this.report('format', 'this is no JSON object');
    else if (this.number === 1) this.header(line);
    else this.laterLine(line);
  }

  private header(line: JsonLine): void {
    if (line.v !== 'raft-trace/1' || line.kind !== 'header') this.report('format', 'the first line is no header');
    this.cluster = new CheckerCluster(line, this.report);
  }

  private laterLine(line: JsonLine): void {
    const { cluster } = this;
    const { t, kind, node } = line;
    if (typeof t !== 'number' || t < cluster.time) this.report('format', `time ${String(t)} goes back`);
    else cluster.time = t;
    if (typeof kind !== 'string') this.report('format', 'there is no kind');
    else if (node !== undefined) cluster.line(line, kind);
    else if (NETWORK.includes(kind)) cluster.network.line(line);
    else if (kind === 'clientInvoke' || kind === 'clientReturn') this.clientLine(line, kind);
    else if (kind !== 'note') this.report('format', `unknown kind ${kind}`);
  }

  end(): void {
    this.cluster.end();
    this.violations.push(...this.clients.check());
  }

  private clientLine(line: JsonLine, kind: 'clientInvoke' | 'clientReturn'): void {
    const wrong =
      kind === 'clientInvoke' ? this.clients.invoke(this.number, line) : this.clients.return(this.number, line);
    if (wrong !== null) this.report(wrong.rule, wrong.text);
  }
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
