/**
 * Defines the syntax tree that all file readers use. Positions are offsets within a block, so an edit in one block
 * shifts no position in the others. `absolute` in `place.ts` is the only way to get an offset in the file.
 */

import type { LongText } from './long-text';

/** A part of a file that is parsed on its own. `start` is its offset in the file, which each new parse updates. */
export interface Block {
  readonly path: string;
  readonly text: string;
  start: number;
  /**
   * Set if this block's nodes were reached through a YAML alias (`*name`). Each alias gets its own copy of the nodes
   * that it refers to.
   */
  readonly via?: AliasNode;
}

/** A half-open range of a block: UTF-16 offsets from the block's start. */
export interface Place {
  readonly block: Block;
  readonly from: number;
  readonly to: number;
}

/** Replaces `at` by `newText`; an empty `at` inserts. */
export interface Edit {
  readonly at: Place;
  readonly newText: string;
}

/** How a scalar is written: unquoted, in single or double quotes, or as a block after `|` or `>`. */
export type ScalarStyle = 'plain' | 'single' | 'double' | 'literal' | 'folded';

/**
 * A scalar, kept as text. TiUP, Kubernetes and YAML 1.2 disagree on what is a number, a boolean or null, so the code
 * that reads a value decides its type, with the functions in `scalar.ts`.
 */
export interface ScalarNode extends Place {
  readonly kind: 'scalar';
  readonly style: ScalarStyle;
  /** The decoded text: quotes, escapes and folding resolved. */
  readonly text: string;
  /** True if the scalar contains a template expression (`{{ }}`, `${NAME}`), so its value is unknown. */
  readonly template?: true;
  readonly tag?: string;
  readonly anchor?: string;
}

/** A key with its value. The range ends after the value, or after the colon if there is no value. */
export interface Pair extends Place {
  readonly key: ScalarNode;
  /** Undefined if nothing follows the colon. */
  readonly value: YamlNode | undefined;
}

export interface MapNode extends Place {
  readonly kind: 'map';
  /** True if the map is written in braces. */
  readonly flow: boolean;
  /** The pairs as written. They include merge keys (`<<`), which `entries` in `walk.ts` replaces with the merged pairs. */
  readonly pairs: readonly Pair[];
  /** True if the map has a merge key. It is precomputed, because every lookup needs it. */
  readonly merges?: true;
  readonly tag?: string;
  readonly anchor?: string;
}

export interface SequenceNode extends Place {
  readonly kind: 'sequence';
  /** True if the list is written in brackets. */
  readonly flow: boolean;
  /** An empty item (a lone `-`) is an empty plain scalar. */
  readonly items: readonly YamlNode[];
  readonly tag?: string;
  readonly anchor?: string;
}

export interface AliasNode extends Place {
  readonly kind: 'alias';
  readonly name: string;
  /**
   * The node that the alias refers to. Undefined if no anchor of that name comes earlier, or if expanding the alias
   * would exceed `limits.expandedNodes`.
   */
  readonly target: YamlNode | undefined;
}

export type YamlNode = ScalarNode | MapNode | SequenceNode | AliasNode;

/** An error in the syntax of a file, as opposed to an error in its content. */
export interface SyntaxProblem {
  readonly code: SyntaxCode;
  readonly at: Place;
  /** The first occurrence of a duplicate key. */
  readonly related?: Place;
  /** The arguments of the message. `reason` distinguishes the kinds of `yaml/syntax`, `json/syntax` and `yaml/binary`. */
  readonly args: Readonly<Record<string, string | number>>;
  /**
   * The edits that correct the error. The parser applies them to a copy of the text in order to continue. They are
   * present only if they are likely what the user meant.
   */
  readonly repair?: readonly Edit[];
}

export type SyntaxCode =
  | 'yaml/syntax'
  | 'yaml/duplicate-key'
  | 'yaml/tab'
  | 'yaml/full-width'
  | 'yaml/undefined-alias'
  | 'yaml/alias-expansion'
  | 'yaml/too-deep'
  | 'yaml/too-large'
  | 'yaml/binary'
  | 'yaml/template'
  | 'json/syntax'
  | 'json/duplicate-key';

/** One YAML document of a file. */
export interface YamlDocument {
  readonly root: YamlNode | undefined;
  /** From the first to the last character of the document, for rules on the document as a whole. */
  readonly place: Place;
}

/** An instruction to Regionwise in a comment, such as `# regionwise: version=v8.5.0`. */
export interface Directive extends Place {
  /** `version`, `base`, `disable-next-line`, `disable-file`… */
  readonly name: string;
  /** The text after `=`, without quotes. For `disable-…`, it is the list of rule codes as the user wrote it. */
  readonly value: string;
}

/** A parsed file: whatever could be read, and what could not. Parsing never throws. */
export interface ParsedFile {
  readonly path: string;
  readonly text: string;
  /** Set only for a very long file. This is then the full text, and `text` is only its beginning. */
  readonly whole?: LongText;
  readonly documents: readonly YamlDocument[];
  readonly problems: readonly SyntaxProblem[];
  readonly directives: readonly Directive[];
}
