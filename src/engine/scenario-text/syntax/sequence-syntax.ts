/** Recognizes an author who is after a sequence diagram, and writes one in another tool's syntax or asks for the view. */
import type { ScenarioError } from '../scenario-errors';

const HEADER = /^(?:sequenceDiagram|@startuml)\b/i;
/** Matches `S1->>S2: RequestVote`, `Alice -> Bob : hello`, and the other arrows of Mermaid and PlantUML. */
const ARROW = /^(?![>?#]|\/\/|%%)[^:>]{1,40}?(?:-{1,2}(?:\[#\w+\])?-?(?:>|[x)](?=[+\- ]?\p{Lu}))|<-|[→⟶])[^:]{1,40}:/u;
const STATEMENT = /^(?:(?:participant|actor|(?:de)?activate) \S|note (?:over|(?:left|right) of) )/i;
const VIEW = /^(?:as|show|figure|排成|显示).{0,20}(?:sequence|mermaid|时序图|序列图|顺序图)|^as (?:a )?diagram\b/i;

export const hasDiagramHeader = (lines: readonly string[]): boolean => lines.some((line) => HEADER.test(line.trim()));

/** The error to report instead of `error`, or null if it has nothing to do with sequence diagrams. */
export function sequenceErrorIn(typed: readonly string[], error: ScenarioError): ScenarioError | null {
  const lines = typed.map((line) => line.trim().replace('：', ':'));
  const faulty = lines[error.line - 1] ?? '';
  const isArrow = (line: string) =>
    ARROW.test(line) && !/^(?:write|写入|button|按钮)|: ?[\d.]+ ?(?:ms|毫秒)$/i.test(line);
  const header = lines.findIndex((line) => HEADER.test(line));
  if (header >= 0) return { type: 'diagramSyntax', line: header + 1 };
  if (isArrow(faulty) || STATEMENT.test(faulty)) return { type: 'diagramSyntax', line: error.line };
  if (VIEW.test(faulty)) return { type: 'sequenceView', line: error.line };
  return lines.filter(isArrow).length > 1 ? { type: 'diagramSyntax', line: lines.findIndex(isArrow) + 1 } : null;
}
