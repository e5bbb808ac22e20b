/**
 * Replaces characters that look like SQL's ASCII punctuation. They come from Chinese input methods and web pages.
 * TiDB treats them as letters, so `FOLLOWERS＝2` is one word. Each is replaced with one character, so positions do not
 * shift.
 */

import type { Finding } from '../../../base/findings/finding';
import { replacement } from '../../../base/findings/finding';
import { message } from '../../../base/messages/message';
import type { Block, Place } from '../../../base/text/tree/node';
import { visible } from '../../../base/text/tree/visible';
import { messages, policyFinding } from './messages';
import type { PolicyStatement } from './statements';
import { tokensOf } from './tokens';

const anywhere = {
  '＝': '=',
  '，': ',',
  '、': ',',
  '\u0085': ' ',
  '\u00a0': ' ',
  '\u2009': ' ',
  '\u2028': ' ',
  '\u202f': ' ',
  '\u3000': ' ',
  '\u200b': ' ',
  '\ufeff': ' ',
} as const;

const outsideOfStrings: Readonly<Record<string, string>> = {
  ...anywhere,
  '；': ';',
  '＂': '"',
  '“': '"',
  '”': '"',
  '＇': "'",
  '‘': "'",
  '’': "'",
};

const inConstraints: Readonly<Record<string, string>> = {
  ...anywhere,
  '：': ':',
  '［': '[',
  '］': ']',
  '【': '[',
  '】': ']',
  '｛': '{',
  '｝': '}',
  '＋': '+',
  '－': '-',
};

const any = new RegExp(`[${Object.keys({ ...outsideOfStrings, ...inConstraints }).join('')}]`);
const quotes = /["']/;

export interface AsciiSql {
  readonly block: Block;
  /** The offsets of the replaced characters, in ascending order. */
  readonly replaced: readonly number[];
}

/** Returns the text with look-alikes replaced outside comments and strings, and inside strings that hold constraints. */
export function asAscii(block: Block): AsciiSql {
  const { text } = block;
  if (!any.test(text)) return { block, replaced: [] };
  const letters = text.split('');
  const replaced: number[] = [];
  const replace = (at: number, meant: string | undefined) => {
    if (meant === undefined) return;
    letters[at] = meant;
    replaced.push(at);
  };
  const replaceAll = (from: number, to: number, signs: Readonly<Record<string, string>>) => {
    for (let at = from; at < to; at++) replace(at, signs[text[at] ?? '']);
  };
  /** The end of the last string whose quotes were look-alikes. */
  let behind = 0;
  for (const { kind, from, to } of tokensOf(text)) {
    if (kind === 'string' && from >= behind && holdsConstraints(text, from))
      replaceAll(from, to, inConstraints);
    if (kind === 'string' || kind === 'name') continue;
    for (let at = Math.max(from, behind); at < to; at++) {
      const meant = outsideOfStrings[text[at] ?? ''];
      if (meant === undefined || !quotes.test(meant)) {
        replace(at, meant);
        continue;
      }
      const close = closingQuote(text, at + 1, meant);
      if (close === undefined) continue;
      replace(at, meant);
      if (holdsConstraints(text, at)) replaceAll(at + 1, close, inConstraints);
      replace(close, outsideOfStrings[text[close] ?? '']);
      behind = close + 1;
      at = close;
    }
  }
  return { block: { ...block, text: letters.join('') }, replaced };
}

/** Returns whether a list or a dictionary begins after the quote. */
function holdsConstraints(text: string, quote: number): boolean {
  return /^\s*[[{［【｛]/.test(text.slice(quote + 1, quote + 9));
}

/** Returns the offset of the next quote of this kind on the same line, whether it is ASCII or a look-alike. */
function closingQuote(text: string, from: number, quote: string): number | undefined {
  for (let at = from; at < text.length && text[at] !== '\n'; at++) {
    if ((outsideOfStrings[text[at] ?? ''] ?? text[at]) === quote) return at;
  }
  return undefined;
}

/**
 * Returns a finding for each look-alike in a statement about policies or TiFlash replicas. A wide space after
 * punctuation is not reported, because TiDB accepts it as a space.
 */
export function lookAlikeFindings(
  written: Block,
  read: Block,
  replaced: readonly number[],
  statements: readonly PolicyStatement[],
  clauses: readonly Place[],
): readonly Finding[] {
  const { text } = written;
  const ofPolicies = statements.map(({ head, name, options, strays }) => ({
    from: head.from,
    to: Math.max(
      head.to,
      ...[name, ...strays].map((word) => word?.at.to ?? 0),
      options.at(-1)?.whole.to ?? 0,
    ),
  }));
  const spans = [...ofPolicies, ...clauses];
  return replaced.flatMap((from) => {
    if (!spans.some((span) => span.from <= from && from <= span.to)) return [];
    const found = text[from] ?? '';
    if (/[^\S\ufeff]/.test(found) && !/[\w$\u0080-\uffff]/.test(text[from - 1] ?? ' ')) return [];
    const wanted = read.text[from] ?? '';
    const at = { block: written, from, to: from + 1 };
    const args = { found: visible(found), wanted: visible(wanted) };
    const fixes = [replacement(message(messages.writeSign, args), true, at, wanted)];
    return [policyFinding(['full-width', 'error'], at, messages.fullWidth, { args, fixes })];
  });
}
