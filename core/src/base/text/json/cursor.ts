/**
 * Walks through JSON without making a tree of it, so that a dump of some gigabytes costs one pass and little memory. The
 * first fault stops it for good: from then on there is nothing more to read, and nothing is thrown.
 */

import { parseJsonValue } from './value';

export interface JsonFault {
  /** `cut`: the text ends inside a value; `stray`: something that JSON does not have; `deep`: nested beyond sense. */
  readonly kind: 'cut' | 'stray' | 'deep';
  readonly from: number;
  readonly to: number;
}

export type JsonKind = 'object' | 'array' | 'string' | 'number' | 'word';

const quote = 34;
const comma = 44;
const colon = 58;
const openBracket = 91;
const backslash = 92;
const closeBracket = 93;
const openBrace = 123;
const closeBrace = 125;
const minus = 45;

/** Far deeper than any dump; the readers recurse. */
const deepest = 200;

const words = ['true', 'false', 'null'];
const longestWord = 5;

/** Numbers of so many digits are exact. */
const exactDigits = 15;

export class JsonCursor {
  /** What stopped it. */
  fault: JsonFault | undefined;
  /** Where the last key, string, number or word stood, its quotes included. */
  from = 0;
  to = 0;
  private depth = 0;
  /** Nothing was read yet in the innermost collection. */
  private first = false;
  private readonly names: string[] = [];

  /**
   * `text` is read from `at` on, then what `more` gives. Offsets are those of the whole text, of which `before` units
   * stand before `text`.
   */
  constructor(
    private text: string,
    private at = 0,
    private readonly more?: Iterator<string, undefined>,
    private before = 0,
  ) {}

  /** Behind what was read. */
  get offset(): number {
    return this.before + this.at;
  }

  /** What comes next, which is not read by asking. */
  kind(): JsonKind | undefined {
    const code = this.peek();
    if (this.fault !== undefined) return undefined;
    if (code === openBrace) return 'object';
    if (code === openBracket) return 'array';
    if (code === quote) return 'string';
    if (code === minus || isDigit(code)) return 'number';
    while (this.at + longestWord > this.text.length && this.grow(this.at));
    if (words.some((word) => this.text.startsWith(word, this.at))) return 'word';
    this.stop(code === -1 ? 'cut' : 'stray');
    return undefined;
  }

  /** Steps into an object or an array. To be followed by `key` or `item` until they say that it is over. */
  enter(): void {
    this.at++;
    this.depth++;
    this.first = true;
    if (this.depth > deepest) this.stop('deep');
  }

  /** The next key of the object, behind its colon; undefined behind the last one. */
  key(): string | undefined {
    if (!this.next(closeBrace)) return undefined;
    if (this.peek() !== quote) {
      this.stop(this.peek() === -1 ? 'cut' : 'stray');
      return undefined;
    }
    const key = this.name();
    const { from, to } = this;
    if (this.fault === undefined && this.peek() !== colon) this.stop(this.peek() === -1 ? 'cut' : 'stray');
    if (this.fault !== undefined) return undefined;
    this.at++;
    this.from = from;
    this.to = to;
    return key;
  }

  /** Whether the array goes on with another item, which is to be read then. */
  item(): boolean {
    return this.next(closeBracket);
  }

  /** The string that comes next, decoded. */
  string(): string {
    this.skipString();
    if (this.fault !== undefined) return '';
    const inner = this.text.slice(this.from - this.before + 1, this.at - 1);
    return this.unescaped(inner);
  }

  /** The number that comes next. */
  number(): number {
    this.skipPlain();
    if (this.fault !== undefined) return Number.NaN;
    const { text, at } = this;
    const from = this.from - this.before;
    if (at - from > exactDigits) return Number(text.slice(from, at));
    let value = 0;
    for (let digit = from; digit < at; digit++) {
      const code = text.charCodeAt(digit);
      if (!isDigit(code)) return Number(text.slice(from, at));
      value = value * 10 + code - 48;
    }
    return value;
  }

  /** A number or a word as it is written. */
  plain(): string {
    this.skipPlain();
    return this.fault === undefined ? this.text.slice(this.from - this.before, this.at) : '';
  }

  /** Passes over whatever comes next. */
  skip(): void {
    switch (this.kind()) {
      case 'object':
        this.enter();
        while (this.key() !== undefined) this.skip();
        return;
      case 'array':
        this.enter();
        while (this.item()) this.skip();
        return;
      case 'string':
        this.skipString();
        return;
      case 'number':
      case 'word':
        this.skipPlain();
        return;
      case undefined:
        return;
    }
  }

  /** Whether nothing but space is left. */
  atEnd(): boolean {
    return this.peek() === -1;
  }

  /** What comes next should not stand there. */
  refuse(): void {
    this.stop('stray');
  }

  /** A key. The same few come again and again: each is made once. */
  private name(): string {
    this.skipString();
    const from = this.from - this.before + 1;
    const length = this.at - 1 - from;
    if (this.fault !== undefined || length < 1) return '';
    const slot =
      (this.text.charCodeAt(from + 2) * 5 + this.text.charCodeAt(this.at - 2) * 3 + length * 37) & 255;
    const known = this.names[slot];
    if (known !== undefined && known.length === length && this.isAt(known, from)) return known;
    const inner = this.text.slice(from, from + length);
    const name = this.unescaped(inner);
    if (name === inner) this.names[slot] = inner;
    return name;
  }

  /** The text of the string that was read last; one that JSON does not have is a fault. */
  private unescaped(inner: string): string {
    if (!inner.includes('\\') && !holdsControl(inner)) return inner;
    const text = parseJsonValue(`"${inner}"`);
    if (typeof text === 'string') return text;
    this.at = this.from - this.before;
    this.stop('stray');
    return '';
  }

  private isAt(known: string, from: number): boolean {
    for (let at = 0; at < known.length; at++) {
      if (known.charCodeAt(at) !== this.text.charCodeAt(from + at)) return false;
    }
    return true;
  }

  private next(close: number): boolean {
    if (this.fault !== undefined) return false;
    const code = this.peek();
    if (code === close) {
      this.at++;
      this.depth--;
      this.first = false;
      return false;
    }
    if (!this.first) {
      if (code !== comma) return this.stop(code === -1 ? 'cut' : 'stray');
      this.at++;
    }
    this.first = false;
    return this.peek() === -1 ? this.stop('cut') : true;
  }

  private skipString(): void {
    let at = this.at + 1;
    for (;;) {
      const code = this.text.charCodeAt(at);
      if (code === quote) break;
      if (code === backslash) at++;
      // Not a number: the end of the text at hand.
      if (code >= 0) at++;
      else {
        const kept = this.at;
        const isMore = this.grow(kept);
        at -= kept;
        if (isMore) continue;
        this.at = this.text.length;
        this.stop('cut');
        return;
      }
    }
    this.passed(at + 1);
  }

  private skipPlain(): void {
    let at = this.at;
    let isWhole = true;
    for (;;) {
      const code = this.text.charCodeAt(at);
      if (isDigit(code)) at++;
      else if (isOfPlain(code)) {
        isWhole = false;
        at++;
      } else {
        if (code >= 0) break;
        const kept = this.at;
        const isMore = this.grow(kept);
        at -= kept;
        if (!isMore) break;
      }
    }
    const hasZeroBefore = at - this.at > 1 && this.text.charCodeAt(this.at) === 48;
    if (!isWhole || hasZeroBefore || at === this.at) {
      const written = this.text.slice(this.at, at);
      if (
        !words.includes(written) &&
        !/^-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?$/.test(written)
      ) {
        this.stop(at === this.text.length ? 'cut' : 'stray');
        return;
      }
    }
    this.passed(at);
  }

  private passed(at: number): void {
    this.from = this.before + this.at;
    this.to = this.before + at;
    this.at = at;
  }

  /** The next character that is no space, or -1 at the end. */
  private peek(): number {
    for (;;) {
      const code = this.text.charCodeAt(this.at);
      if (code > 32) return code;
      if (code === 32 || code === 10 || code === 13 || code === 9) this.at++;
      else if (code >= 0) return code;
      else if (!this.grow(this.at)) return -1;
    }
  }

  /** Takes another piece, and gives up the text before `kept`. At the end it is false, and the text is only cut. */
  private grow(kept: number): boolean {
    const next = this.more?.next().value;
    this.text = this.text.slice(kept) + (next ?? '');
    this.before += kept;
    this.at -= kept;
    return next !== undefined;
  }

  private stop(kind: JsonFault['kind']): false {
    const length = this.before + this.text.length;
    const at = Math.min(this.before + this.at, length);
    this.fault ??= { kind, from: at, to: Math.min(at + 1, length) };
    return false;
  }
}

function isDigit(code: number): boolean {
  return code >= 48 && code <= 57;
}

/** Letters and the signs of numbers: what a number or a word is made of, beside digits. */
function isOfPlain(code: number): boolean {
  const isLetter = (code >= 97 && code <= 122) || (code >= 65 && code <= 90) || code === 95;
  return isLetter || code === minus || code === 43 || code === 46;
}

/** A line break, as a terminal leaves it in a long string that is copied from it, or another control character. */
function holdsControl(inner: string): boolean {
  for (let at = 0; at < inner.length; at++) if (inner.charCodeAt(at) < 32) return true;
  return false;
}
