/** Reads a column of times that a spreadsheet may have rewritten in the format of its locale. */

const asMysql = /^\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d/;
const localTime = /^(\d{1,4})([-/.])(\d\d?)\2(\d{1,4}),? +(\d\d?):(\d\d)(?::(\d\d))?(?:\s([AP])M)?$/i;
const minuteMs = 60_000;

/**
 * Returns each time as `mysql` prints it, or undefined if it cannot be read. A date such as `3/4/2026` is read only if
 * another one shows which number is the day.
 */
export function mysqlTimes(texts: readonly string[]): (string | undefined)[] {
  const matches = texts.map((text) => (asMysql.test(text) ? null : localTime.exec(text)));
  const isDayAt = (group: number) => matches.some((match) => Number(match?.[group]) > 12);
  const [isDayFirst, isMonthFirst] = [isDayAt(1), isDayAt(3)];
  const times = matches.map((match) => {
    if (match === null) return Number.NaN;
    const [, first = '', mark, second, third = '', hour, minute, seconds = '0', half] = match;
    const yearLast =
      mark === '.' || isDayFirst ? [third, second, first] : isMonthFirst ? [third, first, second] : [];
    const [year = Number.NaN, month = 0, day] = (first.length === 4 ? [first, second, third] : yearLast).map(
      Number,
    );
    const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
    return Date.UTC(year < 100 ? 2000 + year : year, month - 1, day, hours, Number(minute), Number(seconds));
  });
  const newestMs = times.reduce((newest, ms) => Math.max(newest, ms || 0), 0);
  return times.map((ms, index) => {
    if (Number.isNaN(ms)) return asMysql.test(texts[index] ?? '') ? texts[index] : undefined;
    // Excel drops the seconds, so 10:00 may be only a second before 10:01. That must not look like a silent store.
    const mayBeNewest = matches[index]?.[7] === undefined && newestMs - ms <= minuteMs;
    return new Date(mayBeNewest ? newestMs : ms).toISOString().slice(0, 19).replace('T', ' ');
  });
}
