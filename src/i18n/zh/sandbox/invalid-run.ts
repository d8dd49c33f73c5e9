/** Says in Chinese what's wrong with a run's field. The validator's English sentences are also the package's errors. */

/** Each complaint, as it follows the field's name. */
const COMPLAINTS: readonly (readonly [english: RegExp, chinese: string])[] = [
  [/must be a number, so remove the quotes around (.*)/, '必须是数字，请去掉 $1 的引号'],
  [/must be a whole number/, '必须是整数'],
  [/must be between (\S+) and (\S+)/, '必须在 $1 到 $2 之间'],
  [/must be true or false/, '必须是 true 或 false'],
  [/must be true, or left out/, '只能是 true，或者不写'],
  [/must be a string, not (.*)/, '必须是字符串，而不是 $1'],
  [/must be one of (.*?) and \d+ more, not (.*)/, '不能是 $2，可用的值有 $1 等'],
  [/must be one of (.*?), not (.*)/, '不能是 $2，可用的值有 $1'],
  [/must be a list/, '必须是列表'],
  [/must be an object/, '必须是对象'],
  [/must have at most (\d+) characters/, '最多只能有 $1 个字符'],
  [/must have at most (\d+) bytes/, '最多只能有 $1 个字节'],
  [/must have at most (\d+) items/, '最多只能有 $1 项'],
  [/must have an? (\w+) that is not above its (\w+)/, '的 $1 不能大于 $2'],
  [/must have a min of (\d+) or more/, '的 min 不能小于 $1'],
  [/must have one item for each of the (\d+) servers/, '必须正好有 $1 项，每个节点一项'],
  [/must have one command for each entry/, '必须为每个条目给出一条命令'],
  [/must have a log whose terms never go down/, '的日志里，任期不能变小'],
  [/must have no entry of a term above its currentTerm/, '的条目任期不能大于 currentTerm'],
  [/must not have more entries committed than it has/, '已提交的条目不能多于它拥有的条目'],
  [/must be in ascending order, each server once/, '必须从小到大排列，且节点不能重复'],
  [/must be in order of time.*item (\d+) is not/, '必须按时间先后排列，但第 $1 项不晚于前一项'],
  [/must be in order of time/, '必须按时间先后排列'],
  [/must name a server/, '至少要有一个节点'],
  [/must not name anything twice/, '不能有重复的项'],
  [/must not be empty.*/, '不能为空'],
  [/is not known here/, '不是这里可以用的字段'],
  [/is missing/, '不能缺少'],
  [/is for runs of Raft/, '只能用于 Raft 的运行'],
];

export function invalidRunText(detail: string): string {
  const [, field, complaint] = /^(.*?) ((?:must|is) .*?)\.?$/s.exec(detail) ?? [];
  if (field === undefined) return '内容不合规';
  const name = field
    .replace(/^the run$/, '运行记录')
    .replace(
      /^(action|bookmark) (\d+)(: )?/,
      (_, kind, number, more) => `第 ${number} 个${kind === 'action' ? '操作' : '书签'}${more ? '的 ' : ''}`,
    );
  const known = COMPLAINTS.find(([english]) => english.exec(complaint)?.index === 0);
  return `${name}${/\p{sc=Han}$/u.test(name) ? '' : ' '}${known ? complaint.replace(...known) : '的值不合规'}`;
}
