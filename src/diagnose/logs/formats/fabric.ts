/** Parses Hyperledger Fabric logs. Each channel is a separate Raft group on the same ordering nodes. */
import { parseLogField } from '../parse/parse-line-fields';
import { ETCD_RAFT_LINE_PATTERNS } from './etcd-raft-library';
import { compileLinePatterns, type ServerLogFormat } from './log-format';

export const fabricLogFormat: ServerLogFormat = {
  program: 'fabric',
  sentences: [
    ...ETCD_RAFT_LINE_PATTERNS,
    ...compileLinePatterns(String.raw`\d+`, [['cannotReach', 'Failed to send StepRequest to $other, because']]),
  ],
  context(text) {
    const group = parseLogField(text, 'channel');
    if (group === null || parseLogField(text, 'node') === null) return null;
    return { group, id: (id) => String(Number.parseInt(id, 16)) };
  },
};
