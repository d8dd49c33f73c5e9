import type { figureTexts as en } from '../../en/embed/figure';
import { startupTexts } from '../core/startup-texts';
import { refusalTexts } from '../scenario-text/scenario-errors';

export const figureTexts: typeof en = {
  stage: startupTexts.stage,
  errors: refusalTexts,
  back: '上一步',
  next: '下一步',
  again: '从头再看',
  takeBack: '撤回',
  replay: '重放这一步',
  play: '播放',
  pause: '暂停',
  reset: '复原',
  step: (number, count) => `第 ${number} 步，共 ${count} 步`,
  right: '答对了',
  wrong: '不对',
  crash: (server) => `让 ${server} 宕机`,
  restart: (server) => `重启 ${server}`,
  resume: (server) => `恢复 ${server}`,
  timeOut: '超时',
  write: '写入',
  cut: '隔离',
  heal: '恢复网络',
  open: '在沙盒中打开',
  noStep: (step, last) => `没有第 ${step} 步。${last === 0 ? '这段文本没有分步。' : `最后一步是第 ${last} 步。`}`,
};
