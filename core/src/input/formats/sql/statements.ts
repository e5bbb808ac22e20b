/**
 * Finds the SQL statements that create, alter or drop placement policies. Also finds *attachments*: clauses such as
 * `PLACEMENT POLICY = p`, which assign a policy to a table or another object.
 */

import type { Block, Place } from '../../../base/text/tree/node';
import type { Attachment, PlacedWord, PolicyTarget } from '../../cluster/placement';
import { type Literal, readLiteral } from './literal';
import { TokenReader } from './token-reader';
import type { Token } from './tokens';

/** An option as it is written. */
export interface WrittenOption {
  readonly name: PlacedWord;
  /** A string, a number (`count`) or a bare word (`other`). Undefined if no value follows the name. */
  readonly value?: Literal | { readonly count: PlacedWord } | { readonly other: PlacedWord };
  /** The place from the option's name to the end of its value. */
  readonly fullPlace: Place;
}

export interface PolicyStatement {
  readonly kind: 'create' | 'alter' | 'drop';
  readonly orReplace: boolean;
  /** True for `IF NOT EXISTS` or `IF EXISTS`. */
  readonly ifExists: boolean;
  /** The place of the opening keywords, such as `CREATE PLACEMENT POLICY`. Findings about the whole statement go there. */
  readonly head: Place;
  readonly name: PlacedWord | undefined;
  readonly options: readonly WrittenOption[];
  /** The unexpected tokens in the list of options. */
  readonly strays: readonly PlacedWord[];
}

export interface PlacementStatements {
  readonly policies: readonly PolicyStatement[];
  readonly attachments: readonly Attachment[];
}

/** Finds the placement statements by their keywords, and ignores all other SQL. */
export function placementStatements(block: Block, tokens: readonly Token[]): PlacementStatements {
  return new StatementReader(block, tokens).read();
}

const targetKinds = ['TABLE', 'DATABASE', 'RANGE'] as const;

/** Reads the statements with a cursor, `tokenIndex`. `peekKeyword(n)` and `peekSymbol(n)` look n tokens ahead of it. */
class StatementReader extends TokenReader {
  /** The table, database or range that the current statement creates or alters. An attachment applies to it. */
  private target: PolicyTarget | undefined;

  read(): PlacementStatements {
    const policies: PolicyStatement[] = [];
    const attachments: Attachment[] = [];
    for (; this.tokenIndex < this.tokens.length; this.tokenIndex++) {
      if (this.peekKeyword(0) === 'SHOW' && this.peekKeyword(1) === 'CREATE') {
        // Skip `SHOW CREATE PLACEMENT POLICY`, which creates nothing.
        this.tokenIndex += 3;
        continue;
      }
      const statement = this.policyStatement();
      if (statement !== undefined) {
        policies.push(statement);
        // The cursor is already after the statement, so undo the loop's increment.
        this.tokenIndex--;
        continue;
      }
      const attachment = this.attachment();
      if (attachment !== undefined) attachments.push(attachment);
      else this.updateTarget();
    }
    // Drop statements with placeholders such as `{{ name }}`: they cannot be checked until a program fills them in.
    return {
      policies: policies.filter((statement) => !isTemplate(statement)),
      attachments,
    };
  }

  private policyStatement(): PolicyStatement | undefined {
    const start = this.tokenIndex;
    const kind = this.peekKeyword(0);
    if (kind !== 'CREATE' && kind !== 'ALTER' && kind !== 'DROP') return undefined;
    const orReplace = kind === 'CREATE' && this.peekKeyword(1) === 'OR' && this.peekKeyword(2) === 'REPLACE';
    const verbLength = orReplace ? 3 : 1;
    if (this.peekKeyword(verbLength) !== 'PLACEMENT' || this.peekKeyword(verbLength + 1) !== 'POLICY')
      return undefined;
    this.tokenIndex += verbLength + 2;
    const ifExists = this.peekKeyword(0) === 'IF';
    if (ifExists) this.tokenIndex += this.peekKeyword(1) === 'NOT' ? 3 : 2;
    const lastKeyword = this.tokens[start + verbLength + 1];
    const firstKeyword = this.tokens[start];
    const head = this.place(firstKeyword?.from ?? 0, lastKeyword?.to ?? 0);
    // A word before `=` is the first option, so the policy's name is missing.
    const name = this.peekSymbol(1) === '=' ? undefined : this.takeIdentifier();
    const { options, strays } = this.options();
    const lowerCaseKind = kind === 'CREATE' ? 'create' : kind === 'ALTER' ? 'alter' : 'drop';
    return { kind: lowerCaseKind, orReplace, ifExists, head, name, options, strays };
  }

  /**
   * Reads options up to the end of the statement, which is a semicolon, another delimiter or the next statement. The
   * symbols of placeholders, such as `{` and `?`, do not end it.
   */
  private options(): Pick<PolicyStatement, 'options' | 'strays'> {
    const options: WrittenOption[] = [];
    const strays: PlacedWord[] = [];
    for (;;) {
      if (this.peekSymbol(0) === ',') this.tokenIndex++;
      const token = this.tokens[this.tokenIndex];
      if (token === undefined) break;
      if (token.kind === 'symbol' && !'={}[]<>%:?@'.includes(this.text(token))) break;
      if (['CREATE', 'ALTER', 'DROP'].includes(this.peekKeyword(0))) break;
      this.tokenIndex++;
      if (token.kind === 'word') options.push(this.option(this.placedWord(token)));
      else strays.push(this.placedWord(token));
    }
    return { options, strays };
  }

  private option(name: PlacedWord): WrittenOption {
    const { from } = name.at;
    const hasEquals = this.peekSymbol(0) === '=';
    if (hasEquals) this.tokenIndex++;
    const token = this.tokens[this.tokenIndex];
    const withoutValue = (end: number): WrittenOption => ({ name, fullPlace: this.place(from, end) });
    if (token === undefined || token.kind === 'symbol') return withoutValue(name.at.to);
    // Without `=`, a word begins the next option.
    if (!hasEquals && (token.kind === 'word' || token.kind === 'name')) return withoutValue(name.at.to);
    this.tokenIndex++;
    const whole = this.place(from, token.to);
    if (token.kind === 'string')
      return { name, value: readLiteral(this.block, token.from, token.to), fullPlace: whole };
    const word = this.placedWord(token);
    return { name, value: token.kind === 'number' ? { count: word } : { other: word }, fullPlace: whole };
  }

  /** Reads a `PLACEMENT POLICY = p` clause at the cursor, and leaves the cursor on its last token. */
  private attachment(): Attachment | undefined {
    if (this.peekKeyword(0) !== 'PLACEMENT' || this.peekKeyword(1) !== 'POLICY') return undefined;
    this.tokenIndex += this.peekSymbol(2) === '=' ? 3 : 2;
    const token = this.tokens[this.tokenIndex];
    const policy = token?.kind === 'string' ? this.placedWord(token) : this.takeIdentifier();
    if (token?.kind !== 'string') this.tokenIndex--;
    if (policy === undefined) return undefined;
    // `PLACEMENT POLICY = DEFAULT` and `PLACEMENT POLICY SET DEFAULT` remove the policy.
    const isDefault = ['DEFAULT', 'SET'].includes(policy.text.toUpperCase());
    return { policy: isDefault ? undefined : policy, target: this.target };
  }

  /**
   * Updates `target` at words such as `CREATE TABLE db.orders`, `ALTER DATABASE db`, `ALTER RANGE global` or
   * `PARTITION p0`.
   */
  private updateTarget(): void {
    const word = this.peekKeyword(0);
    const next = this.tokens[this.tokenIndex + 1];
    if (this.peekSymbol(0) === ';') this.target = undefined;
    if (word === 'USE') this.noteDatabase();
    if (word === 'PARTITION' && next !== undefined)
      this.target &&= { ...this.target, partition: this.placedWord(next).text };
    const kind = word === 'SCHEMA' ? 'DATABASE' : targetKinds.find((known) => known === word);
    if (kind === undefined || !['CREATE', 'ALTER', 'TEMPORARY'].includes(this.peekKeyword(-1))) return;
    const start = this.tokenIndex;
    this.tokenIndex += 1;
    if (this.peekKeyword(0) === 'IF') this.tokenIndex += this.peekKeyword(1) === 'NOT' ? 3 : 2;
    // In `ALTER DATABASE PLACEMENT POLICY …` the name is omitted, so the target is unknown.
    const parts = [this.peekKeyword(1) === 'POLICY' ? undefined : this.takeIdentifier()?.text];
    while (this.peekSymbol(0) === '.') {
      this.tokenIndex++;
      parts.push(this.takeIdentifier()?.text);
    }
    if (kind === 'TABLE' && parts.length === 1 && this.database !== undefined) parts.unshift(this.database);
    this.target = parts.includes(undefined)
      ? undefined
      : {
          kind,
          name: parts.join('.'),
          // If a quoted part contains a dot, `name` cannot be split again, so the parts are kept too.
          ...(parts.some((part) => part?.includes('.')) ? { parts: parts.map(String) } : {}),
        };
    this.tokenIndex = this.target === undefined ? start : this.tokenIndex - 1;
  }
}

/** Returns whether a statement has a placeholder, such as `{{ name }}`, `${regions}`, `%s`, `?` or `:name`. */
function isTemplate({ strays }: PolicyStatement): boolean {
  return strays.some(({ text }) => '{}[]<>%:?@'.includes(text[0] ?? ' '));
}
