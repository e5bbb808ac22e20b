/** Defines and prints derivations: trees that show how a figure was computed, for hovers, reports and the JSON of `size`. */

import { type Language, message, render, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printBytes, printDuration, printNumber, printShare } from '../../base/units/print';
import type { Interval } from '../../base/units/quantity';
import type { ByteFamily } from '../../base/units/unit';

export interface Derivation extends Interval {
  readonly name: string;
  readonly title: string;
  readonly unit: string;
  /** The expression that was evaluated. Empty for an input that has no parts. */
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

/** Prints `2.7 TB`, or `2.4 TB (2.1 TB–3.3 TB)` for an uncertain value. An uncertain rate keeps two digits. */
export function printFigureInterval(interval: Interval, unit: string, family?: ByteFamily): string {
  const isRough = unit.startsWith('/') && interval.low !== interval.high;
  const [low, mid, high] = [interval.low, interval.mid, interval.high].map((value) =>
    printFigure(isRough ? Number(value.toPrecision(2)) : value, unit, family),
  );
  return low === high ? `${mid}` : `${mid} (${low}–${high})`;
}

const depthMost = 6;

/**
 * Returns the tree as indented lines, each with a title, a value and an expression. Expands a repeated subtree only
 * once.
 */
export function derivationLines(derivation: Derivation, language: Language, family?: ByteFamily): string[] {
  const lines: string[] = [];
  const signs = punctuation(language);
  const stated = new Set<string>();
  const report = (node: Derivation, depth: number): void => {
    const value = printFigureInterval(node, node.unit, family);
    const given = node.source === '' ? render(message(tr('given')), language) : node.source;
    const formula = node.children.length === 0 ? signs.remark(given) : ` = ${node.expression}`;
    lines.push('  '.repeat(depth) + node.title + signs.colon + value + formula);
    // Two processes on one machine share formula names but have different values, so the key includes the value.
    const key = `${node.name} ${node.mid}`;
    if (stated.has(key) || depth >= depthMost) return;
    stated.add(key);
    for (const child of node.children) report(child, depth + 1);
  };
  report(derivation, 0);
  return lines;
}
