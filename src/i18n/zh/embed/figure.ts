import type { figureTexts as en } from '../../en/embed/figure';
import { startupTexts } from '../core/startup-texts';
import { sameTimeouts, situationSentences, slowMessages } from '../explanations/situations';
import { refusalTexts } from '../scenario-text/scenario-errors';

export const figureTexts: typeof en = {
  stage: startupTexts.stage,
  errors: refusalTexts,
  situations: situationSentences,
  slowMessages,
  sameTimeouts,
  back: '上一步',
  next: '下一步',
  again: '从头再看',
  fromStart: '从头播放',
  takeBack: '再试一次',
  replay: '重放这一步',
  play: '播放',
  pause: '暂停',
  reset: '重置',
  step: (number, count) => `第 ${number} 步，共 ${count} 步`,
  right: '答对了',
  wrong: '不对',
  description: '插图的文字说明',
  startOver: '从头再来',
  overBudget: '要模拟的内容太多，集群停在了这里。可以从头再来。',
  bothSides: (leader, committed, stranded, stuck) =>
    `${leader} 能联系上多数派，所以 ${committed} 已提交；${stranded} 联系不上多数派，所以 ${stuck} 无法提交。`,
  open: '在沙盒中打开',
  noStep: (step, last) => `没有第 ${step} 步。${last === 0 ? '这段文本没有分步。' : `最后一步是第 ${last} 步。`}`,
};
