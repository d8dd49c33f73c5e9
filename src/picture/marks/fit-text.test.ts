import { expect, test } from 'vitest';
import { breakLines } from './fit-text';

test.each(['不同意（我的任期是 2，你的是 1）', '规则“每个任期只投一票”已关闭', 'AppendEntries #3（重复消息）'])(
  'at any width, no line of “%s” ends with an opening mark or starts with a closing one',
  (text) => {
    for (let width = 20; width < 300; width += 4) {
      const lines = breakLines(text, width, 14);
      expect(lines.filter((line) => /[（“]$|^[）”，]/.test(line))).toEqual([]);
      expect(lines.join('').replaceAll(' ', '')).toBe(text.replaceAll(' ', ''));
    }
  },
);
