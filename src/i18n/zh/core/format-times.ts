/** Formats times for Chinese sentences. */
import { formatInstant as instant, formatDuration as length } from '../../format-numbers';

const UNITS: Readonly<Record<string, string>> = { ms: '毫秒', s: '秒', min: '分钟' };

const inChinese = (time: string): string => time.replace(/[a-z]+$/, (unit) => UNITS[unit]);

export const formatInstant = (microseconds: number): string => inChinese(instant(microseconds));

export const formatChineseDuration = (microseconds: number): string => inChinese(length(microseconds));
