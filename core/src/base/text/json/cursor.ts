/**
 * Reads JSON as a stream without building a tree, so that a dump of several gigabytes takes one pass and little
 * memory. The cursor never throws. After the first fault it stops and returns no more values.
 */

import { parseJsonValue } from './value';

export interface JsonFault {
  /** `cut`: the text ends inside a value. `stray`: the text is not JSON. `deep`: the nesting exceeds the limit. */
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

/** The nesting limit, needed because the readers recurse. No real dump comes near it. */
const deepest = 200;

const words = ['true', 'false', 'null'];
const longestWord = 5;

/** The most digits that a JavaScript number always holds exactly. */
const exactDigits = 15;

export class JsonCursor {
  /** The fault that stopped the cursor, if any. */
  fault: JsonFault | undefined;
  /** The range of the last key, string, number or word that was read, including quotes. */
  from = 0;
  to = 0;
  private depth = 0;
  /** True until the first entry of the innermost collection is read. */
  private first = false;
  private readonly names: string[] = [];

  /** Reads `text` from `at`, and then the pieces of `more`. `before` is the offset of `text` in the whole text. */
  constructor(
    private text: string,
    private at = 0,
    private readonly more?: Iterator<string, undefined>,
    private before = 0,
  ) {}

  /** The offset of the next unread character in the whole text. */
  get offset(): number {
    return this.before + this.at;
  }

  /** Returns the kind of the next value without consuming it, or undefined after a fault. */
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

  /** Enters an object or an array. The caller must then call `key` or `item` until the collection ends. */
  enter(): void {
    this.at++;
    this.depth++;
    this.first = true;
    if (this.depth > deepest) this.stop('deep');
  }

  /** Reads the next key of the object and its colon. Returns undefined at the end of the object. */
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

  /** Returns whether the array has another item. The caller must then read or skip that item. */
  item(): boolean {
    return this.next(closeBracket);
  }

  /** Reads and decodes the next string. */
  string(): string {
    this.skipString();
    if (this.fault !== undefined) return '';
    const inner = this.text.slice(this.from - this.before + 1, this.at - 1);
    return this.unescaped(inner);
  }

  /** Reads the next number. */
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

  /** Reads the next number, `true`, `false` or `null`, and returns its source text. */
  plain(): string {
    this.skipPlain();
    return this.fault === undefined ? this.text.slice(this.from - this.before, this.at) : '';
  }

  /** Skips the next value. */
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

  /** Returns whether only white space is left. */
  atEnd(): boolean {
    return this.peek() === -1;
  }

  /** Stops the cursor with a `stray` fault at the current position. */
  refuse(): void {
    this.stop('stray');
  }

  /** Reads a key. Keys are interned in a small hash table, because a dump repeats the same few keys. */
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

  /** Decodes the content of the string that was just read. Stops the cursor if the string is not valid JSON. */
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
      // `code` is NaN at the end of the buffered text.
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

  /** Skips white space and returns the code of the next character, or -1 at the end. */
  private peek(): number {
    for (;;) {
      const code = this.text.charCodeAt(this.at);
      if (code > 32) return code;
      if (code === 32 || code === 10 || code === 13 || code === 9) this.at++;
      else if (code >= 0) return code;
      else if (!this.grow(this.at)) return -1;
    }
  }

  /** Drops the buffered text before `kept` and appends the next piece. Returns false if there is no next piece. */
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

/** Returns whether a character other than a digit can be part of a number or a word. */
function isOfPlain(code: number): boolean {
  const isLetter = (code >= 97 && code <= 122) || (code >= 65 && code <= 90) || code === 95;
  return isLetter || code === minus || code === 43 || code === 46;
}

/** Returns whether a string has a control character, such as a line break that was copied from a terminal. */
function holdsControl(inner: string): boolean {
  for (let at = 0; at < inner.length; at++) if (inner.charCodeAt(at) < 32) return true;
  return false;
}
