/**
 * Finds the keys and list items that enclose a cursor in YAML that is still being typed, and so may not parse.
 * Brackets and braces are left to `FlowScanner`, and TOML in a block scalar to `tomlCursor`.
 */

import { lineEnd } from '../../base/text/yaml/lexical';
import type { Cursor } from './cursor';
import { FlowScanner } from './flow';
import { newScannedMap, recordKey, type ScannedMap, unquoted } from './scanned-map';
import { tomlCursor } from './toml';

/** A key or a list item that encloses the current line. */
interface Frame {
  /** The indentation of the key or dash that opened the frame, or -1 for the root. */
  readonly indent: number;
  /** The frame's part of the path: its key, `[]` for a list item, or undefined for the root. */
  readonly step: string | undefined;
  /** The keys and values that have been seen directly inside this frame. */
  readonly map: ScannedMap;
}

/** An open block scalar. Its lines are indented more than `indent`, and the first begins at offset `start`. */
interface BlockScalar {
  readonly indent: number;
  readonly start: number;
}

const keyPattern = /^("[^"]*"|'[^']*'|[^\s#{}[\],:"'][^:#{}[\],]*?)\s*:(?=\s|$)/;

/** Reads block-style YAML line by line, and tracks the keys and list items that enclose the current line. */
export class YamlScanner {
  private stack: Frame[] = [{ indent: -1, step: undefined, map: newScannedMap() }];
  private readonly flow = new FlowScanner();
  private blockScalar: BlockScalar | undefined;

  constructor(private readonly text: string) {}

  /** Reads a whole line that does not contain the cursor, and updates the enclosing frames. */
  readLine(start: number, end: number): void {
    const line = this.text.slice(start, end).replace(/\r$/, '');
    if (this.flow.isOpen) {
      this.flow.read(line);
      return;
    }
    if (this.continuesBlockScalar(line) || /^\s*(#.*)?$/.test(line)) return;
    const { rest, restColumn } = this.pushFrames(line);
    const key = keyPattern.exec(rest);
    const value = key === null ? rest : rest.slice(key[0].length);
    this.flow.read(value);
    const opensBlockScalar = /^\s*(?:[!&]\S+\s+)*[|>][-+0-9]{0,2}\s*(?:#.*)?$/.test(value);
    if (opensBlockScalar) {
      this.blockScalar = { indent: key === null ? restColumn - 1 : restColumn, start: end + 1 };
    } else if (key !== null && !this.flow.isOpen) this.recordValue(unquoted(key[1] ?? ''), value);
  }

  /** Reads the cursor's line from `start` to `offset`, and returns the cursor. Returns undefined inside a comment. */
  readToCursor(start: number, offset: number): Cursor | undefined {
    const line = this.text.slice(start, offset);
    const column = line.length - line.trimStart().length;
    if (this.flow.isOpen) {
      this.flow.read(line);
      return this.cursorInFlow(offset, column);
    }
    if (this.continuesBlockScalar(line, column)) return this.cursorInToml(offset, column);
    const { rest, restColumn } = this.pushFrames(line);
    const key = keyPattern.exec(rest);
    const value = key === null ? rest : rest.slice(key[0].length);
    const isInComment = /(^|\s)#/.test(line) && !/^\s*["']/.test(value);
    if (isInComment) return undefined;
    if (key !== null || /^\s*[{[]/.test(rest)) this.flow.read(value);
    if (this.flow.isOpen) return this.cursorInFlow(offset, column);
    const isItem = key === null && /-\s*$/.test(line.slice(0, restColumn));
    return this.cursorInBlockStyle(value.trimStart(), key === null ? 'key' : 'value', offset, column, isItem);
  }

  /**
   * Reads up to `maxLines` lines after the cursor, to collect the remaining keys of the enclosing maps. Stops where the
   * outermost enclosing list item ends. Outside a list, stops where the current top-level section ends.
   */
  readAfterCursor(from: number, maxLines: number): void {
    const outermost = this.stack[this.stack.findIndex(({ step }) => step === '[]')] ?? this.stack[1];
    let start = from;
    for (let lines = 0; lines < maxLines && start < this.text.length; lines++) {
      const end = lineEnd(this.text, start);
      if (this.text.startsWith('---', start)) return;
      this.readLine(start, end);
      if (outermost !== undefined && !this.stack.includes(outermost)) return;
      start = end + 1;
    }
  }

  private cursorInBlockStyle(
    word: string,
    side: Cursor['side'],
    offset: number,
    column: number,
    isItem: boolean,
  ): Cursor {
    const quote = /^["']/.exec(word)?.[0] === '"' ? '"' : word.startsWith("'") ? "'" : '';
    const typed = quote === '' ? word : word.slice(1);
    return {
      path: this.path(),
      side,
      typed,
      from: offset - typed.length,
      ...this.wordEnd(offset, side, quote, false),
      siblingKeys: side === 'key' ? (this.stack.at(-1)?.map.keys ?? []) : [],
      enclosingMaps: this.stack.map(({ map }) => map),
      quote,
      isFlow: false,
      isToml: false,
      isItem,
      column,
    };
  }

  /** Returns the cursor inside brackets or braces, which YAML calls flow style. */
  private cursorInFlow(offset: number, column: number): Cursor {
    const { path, side, typed, maps, quote } = this.flow.state();
    const [first, ...inner] = maps;
    const blockMaps = this.stack.map(({ map }) => map);
    // The outermost bracket is the value of the innermost frame, so its map replaces that frame's map.
    const enclosingMaps = [...blockMaps.slice(0, -1), ...(first === undefined ? [] : [first]), ...inner];
    const end = this.wordEnd(offset, side, quote, true);
    // The rest of the line is read too, so that the maps include the keys after the cursor.
    this.flow.skipWord();
    this.flow.read(
      this.text.slice(end.to, lineEnd(this.text, end.to)).replace(/\r$/, '').replace(/^["']/, ''),
    );
    return {
      path: [...this.path(), ...path],
      side,
      typed,
      from: offset - typed.length,
      ...end,
      siblingKeys: side === 'key' ? (enclosingMaps.at(-1)?.keys ?? []) : [],
      enclosingMaps,
      quote,
      isFlow: true,
      isToml: false,
      isItem: false,
      column,
    };
  }

  /** Returns the cursor inside the open block scalar, whose text is read as TOML. */
  private cursorInToml(offset: number, column: number): Cursor | undefined {
    const { start, indent } = this.blockScalar ?? { start: offset, indent: 0 };
    const cursorInScalar = tomlCursor(this.text, start, this.blockScalarEnd(start, indent), offset);
    if (cursorInScalar === undefined) return undefined;
    const blockMaps = this.stack.map(({ map }) => map);
    return {
      ...cursorInScalar,
      path: [...this.path(), ...cursorInScalar.path],
      enclosingMaps: [...blockMaps.slice(0, -1), ...cursorInScalar.enclosingMaps],
      isToml: true,
      isItem: false,
      column,
    };
  }

  private blockScalarEnd(start: number, indent: number): number {
    let lineStart = start;
    while (lineStart < this.text.length) {
      const end = lineEnd(this.text, lineStart);
      const line = this.text.slice(lineStart, end);
      if (line.trim() !== '' && line.length - line.trimStart().length <= indent) return lineStart;
      lineStart = end + 1;
    }
    return this.text.length;
  }

  /** Returns the end offset of the word at the cursor, and whether a colon follows the word. */
  private wordEnd(
    offset: number,
    side: Cursor['side'],
    quote: string,
    isFlow: boolean,
  ): Pick<Cursor, 'to' | 'hasColon'> {
    const rest = this.text.slice(offset, lineEnd(this.text, offset)).replace(/\r$/, '');
    // The word is a quoted string, a key, a value in brackets or braces, or a value that runs to the end of the line.
    const pattern =
      quote !== ''
        ? new RegExp(`^[^${quote}]*`)
        : side === 'key'
          ? /^[^\s:#,{}[\]"']*/
          : isFlow
            ? /^[^,{}[\]#]*?(?=\s*(?:[,{}[\]#]|$))/
            : /^.*?(?=\s*(?:\s#|$))/;
    const length = pattern.exec(rest)?.[0].length ?? 0;
    return { to: offset + length, hasColon: /^["']?\s*:/.test(rest.slice(length)) };
  }

  /**
   * Returns true if a line belongs to the open block scalar. If it does not, the scalar is closed. `column` is given
   * only for the cursor's line. A blank line belongs to the scalar unless the cursor is on it and is not indented
   * enough.
   */
  private continuesBlockScalar(line: string, column?: number): boolean {
    if (this.blockScalar === undefined) return false;
    const isEmpty = line.trim() === '';
    const indent = column ?? line.length - line.trimStart().length;
    if (indent > this.blockScalar.indent || (isEmpty && column === undefined)) return true;
    this.blockScalar = undefined;
    return false;
  }

  /** Records the value of the key that has just been pushed. The key is an entry of the enclosing frame's map. */
  private recordValue(key: string, value: string): void {
    const text = value.replace(/(?:^|\s)#.*$/, '').trim();
    if (text !== '') this.stack.at(-2)?.map.values.set(key, unquoted(text));
  }

  /** Pushes frames for a line's dashes and key. Returns the text after the indentation and dashes, and its column. */
  private pushFrames(text: string): { readonly rest: string; readonly restColumn: number } {
    let column = text.length - text.trimStart().length;
    this.popFrames(column, text.startsWith('- ', column) || text.slice(column) === '-');
    let rest = text.slice(column);
    for (;;) {
      const dash = /^-(?:\s+|$)/.exec(rest);
      if (dash === null) break;
      this.stack.push({ indent: column, step: '[]', map: newScannedMap() });
      column += dash[0].length;
      rest = rest.slice(dash[0].length);
    }
    const key = keyPattern.exec(rest);
    if (key !== null) {
      const name = unquoted(key[1] ?? '');
      recordKey(
        this.stack.map(({ map }) => map),
        this.stack.map(({ step }) => step),
        name,
      );
      this.stack.push({ indent: column, step: name, map: newScannedMap() });
    }
    return { rest, restColumn: column };
  }

  /** Pops the frames that end at a line with this indentation. A dash may have the same indentation as its list's key. */
  private popFrames(indent: number, startsWithDash: boolean): void {
    for (;;) {
      const top = this.stack.at(-1);
      if (top === undefined || top.indent < indent) return;
      if (startsWithDash && top.indent === indent && top.step !== '[]') return;
      this.stack.pop();
    }
  }

  private path(): string[] {
    return this.stack.flatMap(({ step }) => (step === undefined ? [] : [step]));
  }
}
