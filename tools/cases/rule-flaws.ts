/** Finds where a first screen breaks a rule for all answers: a mark without its reason or its action, a script, a wrapped cell. */

import { width } from '#core/model/results/width';
import type { Flaw } from './flaws';

/** `check` lists findings, and these flags ask for something other than a first screen. */
const otherOutput = /^\$ regionwise (?:check|explain|demo|help) | --(?:all|format|explain|regions|help)\b/;
const actionTitle = /^(?:To do|If this happens)$/m;
const scriptLine = /^ +(?:if .*; then\b|\w+\(\) *\{|(?:.* )?# )/;

/** Returns those flaws of the English first screens in a case's stored text. Other languages have the same statements. */
export function ruleFlawsOf(screens: string): Flaw[] {
  return screens.split(/^(?=\$ )/m).flatMap((screen) => {
    const [command = ''] = screen.split('\n');
    const start = screen.search(/^[✓▲✕?] /m);
    const isAnswer = command.startsWith('$ regionwise ') && !otherOutput.test(command) && start >= 0;
    if (!isAnswer || /\p{Script=Han}/u.test(screen)) return [];
    return flawsOfAnswer(screen.slice(start), command.startsWith('$ regionwise change '));
  });
}

/** The steps of a change are its actions, and they are a script. */
function flawsOfAnswer(answer: string, isChange: boolean): Flaw[] {
  const lines = answer.split('\n');
  const [headline = '', below = ''] = lines;
  const hasAction = actionTitle.test(answer) || (isChange && /^1\. /m.test(answer));
  // A change names its two versions below the reason.
  const hasReason = /^ {2}\S/.test(below) && !/^ {2}\S+ → \S+$/.test(below);
  const isTrouble = !headline.startsWith('✓');
  const some = (kind: string, texts: readonly string[]) => texts.map((text) => ({ kind, text }));
  return [
    ...some('a mark without a reason', isTrouble && !hasReason ? [headline] : []),
    ...some('a mark without something to do', isTrouble && !hasAction ? [headline] : []),
    ...some('a script instead of a command', isChange ? [] : lines.filter((line) => scriptLine.test(line))),
    ...some(
      'a cell that wraps',
      isChange ? [] : lines.filter((line, at) => continuesRow(line, lines[at - 1])),
    ),
  ];
}

/** The rest of a cell stands two columns further in than its beginning. A row has at least three cells. */
function continuesRow(line: string, above = ''): boolean {
  const [own, ofRow] = [cellStarts(line), cellStarts(above)];
  return own.length > 0 && ofRow.length >= 3 && own.every((start) => ofRow.includes(start - 2));
}

function cellStarts(line: string): number[] {
  return [...line.matchAll(/(?<= {2})\S/g)].map(({ index }) => width(line.slice(0, index)));
}
