/** Tracks the open brackets and braces of YAML flow collections, character by character, up to the cursor. */

import type { Cursor } from './cursor';
import { newScannedMap, type ScannedMap, unquoted } from './scanned-map';

/** One open bracket or brace. */
interface FlowFrame {
  readonly isList: boolean;
  /** The key whose value is being read. Undefined while a key is being read, and in a list. */
  key: string | undefined;
  /** The characters that have been read of the current key or value. */
  word: string;
  readonly map: ScannedMap;
}

export type FlowState = Pick<Cursor, 'path' | 'side' | 'typed' | 'quote'> & {
  /** The maps that enclose the cursor, outermost first. */
  readonly maps: readonly ScannedMap[];
};

export class FlowScanner {
  private frames: FlowFrame[] = [];
  private quote: '' | '"' | "'" = '';

  get isOpen(): boolean {
    return this.frames.length > 0;
  }

  /** Reads one line, or the part of it that follows a key. */
  read(text: string): void {
    for (let i = 0; i < text.length; i++) {
      const character = text.charAt(i);
      const innermost = this.frames.at(-1);
      if (this.quote !== '') {
        if (character === this.quote) this.quote = '';
        else if (innermost !== undefined) innermost.word += character;
      } else if (character === '#' && (i === 0 || /\s/.test(text.charAt(i - 1)))) return;
      else if (character === '{' || character === '[') {
        // Outside a collection, a bracket opens one only at the start of the value.
        if (innermost !== undefined || text.slice(0, i).trim() === '') {
          this.frames.push({ isList: character === '[', key: undefined, word: '', map: newScannedMap() });
        }
      } else if (innermost === undefined) continue;
      else this.readInsideBrackets(character, innermost, text.charAt(i + 1));
    }
    const innermost = this.frames.at(-1);
    // A line break inside a word counts as a space.
    if (innermost !== undefined && innermost.word !== '') innermost.word += ' ';
  }

  private readInsideBrackets(character: string, innermost: FlowFrame, next: string): void {
    if (character === '}' || character === ']') {
      recordValue(innermost);
      this.frames.pop();
    } else if (character === ',') {
      recordValue(innermost);
      innermost.key = undefined;
      innermost.word = '';
    } else if (character === ':' && innermost.key === undefined && !innermost.isList && /^\s?$/.test(next)) {
      innermost.key = innermost.word.trim();
      if (innermost.key !== '') {
        innermost.map.keys.push(innermost.key);
        innermost.map.dottedKeys.push(innermost.key);
      }
      innermost.word = '';
    } else if (character === '"' || character === "'") this.quote = character;
    else innermost.word += character;
  }

  /** Describes the cursor, assuming that it stands where the reading has stopped. In the path, `[]` is a list item. */
  state(): FlowState {
    const path = this.frames.flatMap(({ isList, key }) => {
      if (isList) return ['[]'];
      return key === undefined ? [] : [key];
    });
    const innermost = this.frames.at(-1);
    const typed = (innermost?.word ?? '').trimStart().replace(/ $/, '');
    const side =
      innermost === undefined || (innermost.key === undefined && !innermost.isList) ? 'key' : 'value';
    return { path, side, typed, maps: this.maps(), quote: this.quote };
  }

  /** Discards the word at the cursor, so that reading can continue without recording the word as a key. */
  skipWord(): void {
    const innermost = this.frames.at(-1);
    this.quote = '';
    if (innermost === undefined) return;
    innermost.word = '';
    if (!innermost.isList && innermost.key === undefined) innermost.key = '';
  }

  /** Returns one map for the outermost bracket and one for each step of the path. Lists and scalars get empty maps. */
  private maps(): ScannedMap[] {
    const maps: ScannedMap[] = [newScannedMap()];
    for (const { isList, key, map } of this.frames) {
      if (!isList) maps[maps.length - 1] = map;
      if (isList || key !== undefined) maps.push(newScannedMap());
    }
    return maps;
  }
}

function recordValue({ key, word, map }: FlowFrame): void {
  if (key !== undefined && key !== '' && word.trim() !== '') map.values.set(key, unquoted(word.trim()));
}
