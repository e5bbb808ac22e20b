/** Finds the statements that create, alter or drop placement policies, and the clauses that attach a policy. */

import type { Block, Place } from '../../../base/text/tree/node';
import type { Attachment, PlacedWord, PolicyTarget } from '../../cluster/placement';
import { type Literal, readLiteral } from './literal';
import { TokenReader } from './token-reader';
import type { Token } from './tokens';

/** An option as it is written. `value` is undefined if none follows the name. */
export interface WrittenOption {
  readonly name: PlacedWord;
  readonly value?: Literal | { readonly count: PlacedWord } | { readonly other: PlacedWord };
  /** The place from the option's name to the end of its value. */
  readonly whole: Place;
}

export interface PolicyStatement {
  readonly kind: 'create' | 'alter' | 'drop';
  readonly orReplace: boolean;
  /** True for `IF NOT EXISTS` or `IF EXISTS`. */
  readonly ifExists: boolean;
  /** The place to underline for the statement as a whole. */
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

class StatementReader extends TokenReader {
  /** The object that the current statement creates or alters. */
  private target: PolicyTarget | undefined;

  read(): PlacementStatements {
    const policies: PolicyStatement[] = [];
    const attachments: Attachment[] = [];
    for (; this.at < this.tokens.length; this.at++) {
      if (this.upper(0) === 'SHOW' && this.upper(1) === 'CREATE') {
        this.at += 3;
        continue;
      }
      const statement = this.policyStatement();
      if (statement !== undefined) {
        policies.push(statement);
        this.at--;
        continue;
      }
      const attachment = this.attachment();
      if (attachment !== undefined) attachments.push(attachment);
      else this.followTarget();
    }
    // A statement with placeholders cannot be checked until a program fills them in.
    return {
      policies: policies.filter((statement) => !isTemplate(statement)),
      attachments,
    };
  }

  private policyStatement(): PolicyStatement | undefined {
    const start = this.at;
    const kind = this.upper(0);
    if (kind !== 'CREATE' && kind !== 'ALTER' && kind !== 'DROP') return undefined;
    const orReplace = kind === 'CREATE' && this.upper(1) === 'OR' && this.upper(2) === 'REPLACE';
    const skip = orReplace ? 3 : 1;
    if (this.upper(skip) !== 'PLACEMENT' || this.upper(skip + 1) !== 'POLICY') return undefined;
    this.at += skip + 2;
    const ifExists = this.upper(0) === 'IF';
    if (ifExists) this.at += this.upper(1) === 'NOT' ? 3 : 2;
    const last = this.tokens[start + skip + 1];
    const first = this.tokens[start];
    const head = this.place(first?.from ?? 0, last?.to ?? 0);
    // If the name is missing, the next word is the first option.
    const name = this.symbol(1) === '=' ? undefined : this.identifier();
    const { options, strays } = this.options();
    const lower = kind === 'CREATE' ? 'create' : kind === 'ALTER' ? 'alter' : 'drop';
    return { kind: lower, orReplace, ifExists, head, name, options, strays };
  }

  /** Reads options up to the end of the statement, which is a semicolon, another delimiter or the next statement. */
  private options(): Pick<PolicyStatement, 'options' | 'strays'> {
    const options: WrittenOption[] = [];
    const strays: PlacedWord[] = [];
    for (;;) {
      if (this.symbol(0) === ',') this.at++;
      const token = this.tokens[this.at];
      if (token === undefined) break;
      if (token.kind === 'symbol' && !'={}[]<>%:?@'.includes(this.text(token))) break;
      if (['CREATE', 'ALTER', 'DROP'].includes(this.upper(0))) break;
      this.at++;
      if (token.kind === 'word') options.push(this.option(this.word(token)));
      else strays.push(this.word(token));
    }
    return { options, strays };
  }

  private option(name: PlacedWord): WrittenOption {
    const { from } = name.at;
    const hasEquals = this.symbol(0) === '=';
    if (hasEquals) this.at++;
    const token = this.tokens[this.at];
    const bare = (whole: number): WrittenOption => ({ name, whole: this.place(from, whole) });
    if (token === undefined || token.kind === 'symbol') return bare(name.at.to);
    // Without `=`, a word begins the next option.
    if (!hasEquals && (token.kind === 'word' || token.kind === 'name')) return bare(name.at.to);
    this.at++;
    const whole = this.place(from, token.to);
    if (token.kind === 'string') return { name, value: readLiteral(this.block, token.from, token.to), whole };
    const word = this.word(token);
    return { name, value: token.kind === 'number' ? { count: word } : { other: word }, whole };
  }

  private attachment(): Attachment | undefined {
    if (this.upper(0) !== 'PLACEMENT' || this.upper(1) !== 'POLICY') return undefined;
    this.at += this.symbol(2) === '=' ? 3 : 2;
    const token = this.tokens[this.at];
    const policy = token?.kind === 'string' ? this.word(token) : this.identifier();
    if (token?.kind !== 'string') this.at--;
    if (policy === undefined) return undefined;
    const isDefault = ['DEFAULT', 'SET'].includes(policy.text.toUpperCase());
    return { policy: isDefault ? undefined : policy, target: this.target };
  }

  /**
   * Tracks the current target, as in `CREATE TABLE db.orders`, `ALTER DATABASE db`, `ALTER RANGE global` or
   * `PARTITION p0`.
   */
  private followTarget(): void {
    const word = this.upper(0);
    const next = this.tokens[this.at + 1];
    if (this.symbol(0) === ';') this.target = undefined;
    if (word === 'PARTITION' && next !== undefined)
      this.target &&= { ...this.target, partition: this.word(next).text };
    const kind = word === 'SCHEMA' ? 'DATABASE' : targetKinds.find((known) => known === word);
    if (kind === undefined || !['CREATE', 'ALTER', 'TEMPORARY'].includes(this.upper(-1))) return;
    const start = this.at;
    this.at += 1;
    if (this.upper(0) === 'IF') this.at += this.upper(1) === 'NOT' ? 3 : 2;
    const parts = [this.upper(1) === 'POLICY' ? undefined : this.identifier()?.text];
    while (this.symbol(0) === '.') {
      this.at++;
      parts.push(this.identifier()?.text);
    }
    this.target = parts.includes(undefined)
      ? undefined
      : {
          kind,
          name: parts.join('.'),
          ...(parts.some((part) => part?.includes('.')) ? { parts: parts.map(String) } : {}),
        };
    this.at = this.target === undefined ? start : this.at - 1;
  }
}

/** Returns whether a statement has a placeholder, such as `{{ name }}`, `${regions}`, `%s`, `?` or `:name`. */
function isTemplate({ strays }: PolicyStatement): boolean {
  return strays.some(({ text }) => '{}[]<>%:?@'.includes(text[0] ?? ' '));
}
