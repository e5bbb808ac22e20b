/** Fills a Chinese template. A translator cannot know whether a value is Chinese, so the spaces beside it are set here. */

const isHan = (character = '') => /\p{Script=Han}/u.test(character);
const isLatin = (character = '') => /[A-Za-z\d]/.test(character);

/** Returns `template` with each match of `holes` replaced by its text. A hole without a text stays. */
export function filledInChinese(
  template: string,
  holes: RegExp,
  textOf: (hole: string, name: string) => string | undefined,
): string {
  let [filled, end] = ['', 0];
  for (const { 0: hole, 1: name = '', index } of template.matchAll(holes)) {
    const text = textOf(hole, name);
    if (text === undefined) continue;
    filled = spaced(spaced(filled, template.slice(end, index)), text);
    end = index + hole.length;
  }
  return spaced(filled, template.slice(end));
}

/** Joins two texts, with a space between Chinese and Latin characters, and with none between Chinese ones. */
function spaced(left: string, right: string): string {
  // Between backticks stands code, in which a Chinese name keeps the spaces of its template.
  if (left.split('`').length % 2 === 0) return left + right;
  const [before, after] = [left.replace(/ $/, ''), right.replace(/^ /, '')];
  const [last, first] = [before.at(-1), after[0]];
  // Machines are counted with the measure word 台, and other levels with 个.
  if (last === '个' && /^(?:主机(?!名)|机器)/.test(after)) return `${before.slice(0, -1)}台${after}`;
  if (isHan(last) && isHan(first)) return before + after;
  const isMixed = (isHan(last) && isLatin(first)) || (isLatin(last) && isHan(first));
  return isMixed ? `${before} ${after}` : left + right;
}
