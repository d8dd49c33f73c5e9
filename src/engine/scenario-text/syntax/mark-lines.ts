/** The comments that the editor puts below words that may have become false. */

export const MARK_LINES = {
  en: {
    step: '// ⚠ This step has changed. Check its caption.',
    title: '// ⚠ The story has changed. Check its title.',
  },
  zh: { step: '// ⚠ 这一步变了，请检查它的说明文字。', title: '// ⚠ 故事变了，请检查它的标题。' },
};

/** Only our own words count, in either language, because an author's comment may begin with the same sign. */
const isLine = (kind: 'step' | 'title') => (line: string) =>
  Object.values(MARK_LINES).some((marks) => line.trim() === marks[kind]);

export const isMarkLine = isLine('step');
export const isTitleMarkLine = isLine('title');
