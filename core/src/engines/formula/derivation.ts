/** Defines and prints derivations: trees that show how a figure was computed, for hovers, reports and the JSON of `size`. */

import { type Language, message, render, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printBytes, printDuration, printNumber, printShare } from '../../base/units/print';
import type { Interval } from '../../base/units/quantity';
import type { ByteFamily } from '../../base/units/unit';

/** A figure with its low, middle and high value. Its children are the figures from which it was computed. */
export interface Derivation extends Interval {
  readonly name: string;
  readonly title: string;
  readonly unit: string;
  /** The expression that was evaluated. Empty for an input that was not computed from other figures. */
  readonly expression: string;
  readonly source: string;
  readonly explanation: string;
  readonly children: readonly Derivation[];
}

/** Formats a value in a formula's unit: `2.7 TB`, `11 h`, `108 cores`, `4,968`. */
export function printFigure(value: number, unit: string, family: ByteFamily = 'decimal'): string {
  switch (unit) {
    case 'B':
      return printBytes(value, family);
    case 'B/s':
      return `${printBytes(value, family)}/s`;
    case 's':
      return printDuration(value * 1000, 'exact').text;
    case 'share':
      return printShare(value, 'exact').text;
    case 'count':
    case 'factor':
      return printNumber(value);
    default:
      return unit.startsWith('/') ? `${printNumber(value)}${unit}` : `${printNumber(value)} ${unit}`;
  }
}

/**
 * Prints `2.7 TB`, or `2.4 TB (2.1 TB–3.3 TB)` for an uncertain value. An uncertain rate, such as one in `/s`, is
 * rounded to two significant digits.
 */
export function printFigureInterval(interval: Interval, unit: string, family?: ByteFamily): string {
  const isUncertainRate = unit.startsWith('/') && interval.low !== interval.high;
  const [low, mid, high] = [interval.low, interval.mid, interval.high].map((value) =>
    printFigure(isUncertainRate ? Number(value.toPrecision(2)) : value, unit, family),
  );
  return low === high ? `${mid}` : `${mid} (${low}–${high})`;
}

const maxDepth = 6;

/**
 * Returns the tree as indented lines, each with a title, a value and an expression. Expands a repeated subtree only
 * once.
 */
export function derivationLines(derivation: Derivation, language: Language, family?: ByteFamily): string[] {
  const lines: string[] = [];
  const languagePunctuation = punctuation(language);
  const expandedKeys = new Set<string>();
  const addLines = (figure: Derivation, depth: number): void => {
    const value = printFigureInterval(figure, figure.unit, family);
    const source = figure.source === '' ? render(message(tr('given')), language) : figure.source;
    const suffix =
      figure.children.length === 0 ? languagePunctuation.remark(source) : ` = ${figure.expression}`;
    lines.push('  '.repeat(depth) + figure.title + languagePunctuation.colon + value + suffix);
    // Two processes on one machine share formula names but have different values, so the key includes the value.
    const key = `${figure.name} ${figure.mid}`;
    if (expandedKeys.has(key) || depth >= maxDepth) return;
    expandedKeys.add(key);
    for (const child of figure.children) addLines(child, depth + 1);
  };
  addLines(derivation, 0);
  return lines;
}
