/** Months from now as months of the calendar. */
import type { Language } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';

/** `2027-03` for three months after `2026-12-25`. Null without a day or a month, and after the year 9999. */
export function dateAfter(today: string | undefined, months: number | null): string | null {
  const day = /^(\d{4})-(\d\d)/.exec(today ?? '');
  if (day === null || months === null) return null;
  const all = Number(day[1]) * 12 + Number(day[2]) - 1 + months;
  const year = Math.floor(all / 12);
  return year > 9999 ? null : `${year}-${String((all % 12) + 1).padStart(2, '0')}`;
}

/** The date in brackets, to follow a number of months in a sentence. */
export function dateRemark(date: string | null, language: Language): string {
  return date === null ? '' : punctuation[language].remark(date);
}
