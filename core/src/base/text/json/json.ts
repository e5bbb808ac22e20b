/**
 * Parses JSON into the same tree as YAML. The parser is as strict as Go's decoder, which `pd-ctl` uses. It reports
 * each mistake, such as a comment, a trailing comma, single quotes or a bare key, and then continues.
 */
import type { JsonReason } from '../../messages/json';
import { limits } from '../tree/limits';
import type {
  Block,
  Edit,
  MapNode,
  Pair,
  ParsedFile,
  Place,
  ScalarNode,
  SequenceNode,
  SyntaxProblem,
  YamlNode,
} from '../tree/node';
import { quotable } from '../tree/quotable';

/**
 * Parses a JSON file and never throws. `fileBlock` spans the whole file, so the whole file is parsed again after each
 * edit.
 */
export function parseJson(fileBlock: Block): ParsedFile {
  const { root, problems } = new JsonReader(fileBlock).read();
  const place = { block: fileBlock, from: 0, to: fileBlock.text.length };
  return {
    path: fileBlock.path,
    text: fileBlock.text,
    documents: [{ root, place }],
    problems,
    directives: [],
  };
}

const numberPattern = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
const bareWordPattern = /[^\s,:[\]{}"']+/y;
const commentPattern = /\/\/[^\n]*|\/\*(?:[^*]|\*(?!\/))*(?:\*\/)?|#[^\n]*/y;

const escapes: Readonly<Record<string, string>> = {
  '"': '"',
  '\\': '\\',
  '/': '/',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
};

/** A recursive-descent parser. */
class JsonReader {
  private offset = 0;
  private readonly text: string;
  private readonly problems: SyntaxProblem[] = [];

  constructor(private readonly block: Block) {
    this.text = block.text;
  }

  read(): { readonly root: YamlNode | undefined; readonly problems: readonly SyntaxProblem[] } {
    if (this.text.startsWith('\uFEFF')) this.offset = 1;
    this.skipSpaceAndComments();
    const root = this.offset < this.text.length ? this.readValue(0) : undefined;
    this.skipSpaceAndComments();
    if (this.offset < this.text.length) this.report('unexpected', this.offset, this.offset + 1);
    return { root, problems: this.problems };
  }

  private readValue(depth: number): YamlNode | undefined {
    const opener = this.text[this.offset];
    if (depth > limits.depth) {
      const at = this.place(this.offset, this.offset + 1);
      this.problems.push({ code: 'yaml/too-deep', at, args: { limit: limits.depth } });
      this.offset = this.text.length;
      return undefined;
    }
    if (opener === '{') return this.readMap(depth);
    if (opener === '[') return this.readSequence(depth);
    return this.readScalar();
  }

  private readMap(depth: number): MapNode {
    const from = this.offset++;
    const pairs: Pair[] = [];
    const keysByName = new Map<string, ScalarNode>();
    this.readMembers(from, '}', () => {
      const key = this.readScalar(true);
      if (key === undefined) return false;
      const earlier = keysByName.get(key.text);
      if (earlier === undefined) keysByName.set(key.text, key);
      else if (this.problems.length < limits.problems)
        this.problems.push({
          code: 'json/duplicate-key',
          at: key,
          related: earlier,
          args: { key: key.text },
        });
      pairs.push(this.readPair(key, depth));
      return true;
    });
    return { kind: 'map', flow: true, pairs, ...this.place(from, this.offset) };
  }

  private readPair(key: ScalarNode, depth: number): Pair {
    this.skipSpaceAndComments();
    if (this.text[this.offset] !== ':') {
      this.report('missing-colon', key.from, key.to, { at: this.place(key.to, key.to), newText: ':' });
      if (!this.startsValue()) return { ...this.place(key.from, key.to), key, value: undefined };
    } else {
      this.offset++;
      this.skipSpaceAndComments();
    }
    const value = this.startsValue() ? this.readValue(depth + 1) : undefined;
    if (value === undefined) this.report('missing-value', key.from, key.to);
    return { ...this.place(key.from, value?.to ?? this.offset), key, value };
  }

  private readSequence(depth: number): SequenceNode {
    const from = this.offset++;
    const items: YamlNode[] = [];
    this.readMembers(from, ']', () => {
      const item = this.startsValue() ? this.readValue(depth + 1) : undefined;
      if (item !== undefined) items.push(item);
      return item !== undefined;
    });
    return { kind: 'sequence', flow: true, items, ...this.place(from, this.offset) };
  }

  /**
   * Reads the comma-separated members of the collection that opens at `from`. `readMember` returns whether it found
   * one. Each iteration consumes at least one character, so the loop ends even on broken input.
   */
  private readMembers(from: number, closer: '}' | ']', readMember: () => boolean): void {
    // The offset of the latest comma, if no member has followed it yet.
    let pendingComma: number | undefined;
    let isAfterMember = false;
    for (;;) {
      this.skipSpaceAndComments();
      const next = this.text[this.offset];
      if (next === closer) {
        if (pendingComma !== undefined)
          this.reportRemovable('trailing-comma', pendingComma, pendingComma + 1);
        this.offset++;
        return;
      }
      if (next === undefined || next === '}' || next === ']') {
        this.report('unclosed-bracket', from, from + 1);
        return;
      }
      if (next === ',') {
        if (!isAfterMember) this.report('missing-value', this.offset, this.offset + 1);
        pendingComma = this.offset++;
        isAfterMember = false;
        continue;
      }
      const start = this.offset;
      if (isAfterMember) {
        const end = this.previousTokenEnd(start);
        const insert = { at: this.place(end, end), newText: ',' };
        this.report('missing-comma', start, this.wordEnd(start), insert);
      }
      pendingComma = undefined;
      if (!readMember() && this.offset === start) {
        this.report('unexpected', start, start + 1);
        this.offset++;
      }
      isAfterMember = true;
    }
  }

  private readScalar(isKey = false): ScalarNode | undefined {
    const from = this.offset;
    const first = this.text[from];
    if (first === '"' || first === "'") return this.readQuoted(first);
    const word = this.match(bareWordPattern);
    if (word === undefined) return undefined;
    this.offset += word.length;
    const isValidUnquoted =
      word === 'true' || word === 'false' || word === 'null' || this.isNumber(from, word);
    if (isKey || !isValidUnquoted) {
      this.report('bare-word', from, this.offset, {
        at: this.place(from, this.offset),
        newText: `"${word}"`,
      });
    }
    return { kind: 'scalar', style: 'plain', text: word, ...this.place(from, this.offset) };
  }

  private readQuoted(quote: '"' | "'"): ScalarNode {
    const from = this.offset++;
    let text = '';
    for (;;) {
      const character = this.text[this.offset];
      if (character === undefined || character === '\n' || character === '\r') {
        this.report('unclosed-quote', from, this.offset);
        break;
      }
      this.offset++;
      if (character === quote) break;
      if (character < ' ' && quote === '"') this.reportControlCharacter(character);
      text += character === '\\' ? this.readEscape(quote) : character;
    }
    if (quote === "'") {
      const newText = JSON.stringify(text);
      this.report('single-quotes', from, this.offset, { at: this.place(from, this.offset), newText });
    }
    return { kind: 'scalar', style: 'double', text, ...this.place(from, this.offset) };
  }

  /** Reports a control character in a string, usually a pasted tab. JSON requires an escape. */
  private reportControlCharacter(character: string): void {
    const at = this.place(this.offset - 1, this.offset);
    this.report('control', at.from, at.to, { at, newText: JSON.stringify(character).slice(1, -1) });
  }

  /** Reads the escape sequence after a backslash and returns its character. */
  private readEscape(quote: '"' | "'"): string {
    const character = this.text[this.offset];
    // The text ends here. The caller reports the missing closing quote.
    if (character === undefined) return '';
    const hexDigits = /^u([\da-fA-F]{4})/.exec(this.text.slice(this.offset, this.offset + 5))?.[1];
    if (hexDigits !== undefined) {
      this.offset += 5;
      return String.fromCharCode(Number.parseInt(hexDigits, 16));
    }
    const decoded = character === quote ? quote : escapes[character];
    if (decoded === undefined) this.report('escape', this.offset - 1, this.offset + 1);
    if (character !== '\n' && character !== '\r') this.offset++;
    return decoded ?? character;
  }

  private isNumber(from: number, word: string): boolean {
    numberPattern.lastIndex = from;
    return numberPattern.exec(this.text)?.[0] === word;
  }

  /** Skips white space and comments. Reports each comment, because JSON has no comments. */
  private skipSpaceAndComments(): void {
    for (;;) {
      while (this.offset < this.text.length && ' \t\r\n'.includes(this.text[this.offset] ?? ''))
        this.offset++;
      const commentText = this.match(commentPattern);
      if (commentText === undefined) return;
      this.reportRemovable('comment', this.offset, this.offset + commentText.length);
      this.offset += commentText.length;
    }
  }

  private startsValue(): boolean {
    const next = this.text[this.offset];
    return next !== undefined && !',:]}'.includes(next);
  }

  private match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.offset;
    return pattern.exec(this.text)?.[0];
  }

  private wordEnd(from: number): number {
    bareWordPattern.lastIndex = from;
    return from + Math.max(1, bareWordPattern.exec(this.text)?.[0].length ?? 1);
  }

  /** Returns the offset after the last character before `from` that is not white space. */
  private previousTokenEnd(from: number): number {
    return this.text.slice(0, from).trimEnd().length;
  }

  /** Reports a problem whose repair is to delete the range. */
  private reportRemovable(reason: JsonReason, from: number, to: number): void {
    this.report(reason, from, to, { at: this.place(from, to), newText: '' });
  }

  private report(reason: JsonReason, from: number, to: number, repair?: Edit): void {
    if (this.problems.length >= limits.problems) return;
    const found = quotable(this.text.slice(from, to));
    this.problems.push({
      code: 'json/syntax',
      at: this.place(from, to),
      args: { reason, found },
      ...(repair === undefined ? {} : { repair: [repair] }),
    });
  }

  private place(from: number, to: number): Place {
    return { block: this.block, from, to };
  }
}
