/** Reads the lines that change how the following steps are shown. */
import { closestSpelling } from '../../spelling-suggestions';
import { excerpt, refuse } from '../scenario-errors';
import type { ScenarioView, ServerRef } from '../scenario-types';
import { refuseLine } from '../syntax/unknown-lines';
import { findServer, serverRefs } from '../syntax/words';
import { ARRANGEMENTS, VIEW_MARKS, type ViewMark } from './figure-options';

export const VIEW_LINE = /^(?:focus|show|hide|as) [^:\d]/i;
const VIEW_WORDS = /^(\w+) (?:(?:on|a|the) (?=\S{2}))?(.+?)\.?$/i;

export const PLAIN_VIEW: ScenarioView<never> = { focus: null, hidden: [], shown: [], arrangement: null };

type View = ScenarioView<ServerRef>;

export function withViewLine(view: View, text: string, names: readonly string[]): View {
  const [, word, rest] = VIEW_WORDS.exec(text) ?? refuseLine(text);
  const verb = word.toLowerCase();
  if (verb === 'focus') return { ...view, focus: focusOf(rest, names) };
  if (verb === 'as') {
    const arrangement = ARRANGEMENTS.find((one) => one === rest.toLowerCase());
    return {
      ...view,
      arrangement: arrangement ?? refuse({ type: 'unknownOption', text: excerpt(rest), hint: 'as ring' }),
    };
  }
  const marks = marksOf(rest);
  const others = (before: readonly ViewMark[]) => before.filter((mark) => !marks.includes(mark));
  return {
    ...view,
    hidden: [...others(view.hidden), ...(verb === 'hide' ? marks : [])],
    shown: [...others(view.shown), ...(verb === 'show' ? marks : [])],
  };
}

function focusOf(list: string, names: readonly string[]): View['focus'] {
  if (/^all$/i.test(list) && findServer(names, list) === null) return null;
  const rest = findServer(names, 'client')
    ? list
    : list.replace(/(?:(?:\band|\bthe|和) ?)*(?:\bclient\b|客户端)/gi, ' ');
  return { servers: /[^\s,]/.test(rest) ? serverRefs(names, rest) : [], client: rest !== list };
}

function marksOf(list: string): ViewMark[] {
  const words = list.toLowerCase().split(/[\s,]+/);
  return [...new Set(words)]
    .filter((word) => !/^(?:and|the|)$/.test(word))
    .map((word) => {
      const text = excerpt(word);
      return (
        VIEW_MARKS.find((mark) => mark === word) ??
        refuse({ type: 'unknownOption', text, hint: closestSpelling(text, VIEW_MARKS) ?? VIEW_MARKS.join(', ') })
      );
    });
}
