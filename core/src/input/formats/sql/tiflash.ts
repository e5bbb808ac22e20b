/**
 * Reads the SQL clause `SET TIFLASH REPLICA`, and the statements that decide which tables it affects: USE, CREATE,
 * DROP and RENAME. Source: pingcap/tidb, parser.y.
 */

import type { Finding } from '../../../base/findings/finding';
import type { Block, Place } from '../../../base/text/tree/node';
import type { PlacedWord } from '../../cluster/placement';
import {
  type SetReplicas,
  type SqlTableName,
  setsReplicas,
  type TiflashStatement,
} from '../../cluster/tiflash-statements';
import { readLiteral } from './literal';
import { messages, policyFinding, replaceTextFix } from './messages';
import { TokenReader } from './token-reader';
import type { Token } from './tokens';

/** A statement that creates or drops a table, or creates a database. `offset` is its position in the file. */
export type SchemaChange = { readonly offset: number } & (
  | Exclude<TiflashStatement, SetReplicas>
  | { readonly kind: 'database'; readonly name: string }
);

export interface TiflashReadResult {
  /** These decide about placement policies too, so they are listed even if the text sets no replicas. */
  readonly changes: readonly SchemaChange[];
  /** The statements that TiDB would accept. */
  readonly statements: readonly TiflashStatement[];
  /** The place of each `SET TIFLASH REPLICA` clause, including its count and labels. */
  readonly clauses: readonly Place[];
  readonly findings: readonly Finding[];
}

/**
 * Reads the statements about TiFlash replicas. Returns no statements if the text sets no replicas, even if it creates
 * tables.
 */
export function readTiflash(block: Block, tokens: readonly Token[]): TiflashReadResult {
  return new TiflashReader(block, tokens).read();
}

/** Matches the start of a placeholder, such as `{{ n }}`, `${n}`, `%d`, `?` or `:n`. */
const placeholderStart = /^[{[<%:?@$]/;

/** Reads the statements with a cursor, `tokenIndex`. `peekKeyword(n)` and `peekSymbol(n)` look n tokens ahead of it. */
class TiflashReader extends TokenReader {
  /** The object that the current ALTER changes. */
  private altered: Pick<SetReplicas, 'kind' | 'name'> | undefined;
  private readonly statements: TiflashStatement[] = [];
  private readonly changes: SchemaChange[] = [];
  private readonly clauses: Place[] = [];
  private readonly findings: Finding[] = [];

  read(): TiflashReadResult {
    while (this.tokenIndex < this.tokens.length) {
      const start = this.tokenIndex;
      const known = this.statements.length;
      this.step();
      for (const statement of this.statements.length > known ? this.statements.slice(known) : [])
        if (!setsReplicas(statement))
          this.changes.push({ offset: this.tokens[start]?.from ?? 0, ...statement });
      this.tokenIndex = Math.max(this.tokenIndex, start + 1);
    }
    const { statements, changes, clauses, findings } = this;
    return { statements: clauses.length === 0 ? [] : statements, changes, clauses, findings };
  }

  /** Reads the statement or clause that starts at the cursor, if it is relevant. */
  private step(): void {
    const start = this.tokenIndex;
    const word = this.peekKeyword(0);
    if (this.peekSymbol(0) === ';') this.altered = undefined;
    // `SHOW CREATE TABLE` creates nothing, so its CREATE is skipped.
    else if (word === 'SHOW') this.take('SHOW', 'CREATE');
    else if (word === 'USE') this.noteDatabase();
    else if (word === 'ALTER') this.alter();
    else if (word === 'CREATE' && this.take('CREATE', 'TABLE')) this.create();
    else if (word === 'CREATE' && /^(?:DATABASE|SCHEMA)$/.test(this.peekKeyword(1))) this.createDatabase();
    else if (word === 'DROP' && this.take('DROP', 'TABLE')) this.drop();
    else if (word === 'RENAME') this.rename();
    else if (word === 'SET' && this.take('SET', 'TIFLASH', 'REPLICA')) this.setReplicas(start);
  }

  private alter(): void {
    this.tokenIndex++;
    this.take('IGNORE');
    if (this.take('TABLE')) {
      const name = this.tableName();
      this.altered = name && { kind: 'table', name };
    } else if (this.take('DATABASE') || this.take('SCHEMA')) {
      // Without a name, the statement alters the current database.
      const database = this.peekKeyword(0) === 'SET' ? this.database : this.takeIdentifier()?.text;
      this.altered = { kind: 'database', name: { database, table: '*' } };
    }
  }

  private create(): void {
    const hasIfNotExists = this.take('IF', 'NOT', 'EXISTS');
    const name = this.tableName();
    this.takeSymbol('(');
    const like = this.take('LIKE') ? this.tableName() : undefined;
    if (name !== undefined) this.statements.push({ kind: 'create', name, like, isOptional: hasIfNotExists });
  }

  private createDatabase(): void {
    this.tokenIndex += 2;
    this.take('IF', 'NOT', 'EXISTS');
    const name = this.takeIdentifier();
    if (name !== undefined) this.changes.push({ kind: 'database', name: name.text, offset: name.at.from });
  }

  private drop(): void {
    this.take('IF', 'EXISTS');
    do {
      const name = this.tableName();
      if (name !== undefined) this.statements.push({ kind: 'drop', name });
    } while (this.takeSymbol(','));
  }

  /**
   * Reads `RENAME TABLE a TO b, c TO d`, and the clause `RENAME TO b` of ALTER TABLE. A rename is recorded as
   * `CREATE TABLE b LIKE a` and `DROP TABLE a`.
   */
  private rename(): void {
    this.tokenIndex++;
    const renameTo = (oldName: SqlTableName | undefined) => {
      const name = oldName && this.tableName();
      if (oldName && name)
        this.statements.push({ kind: 'create', name, like: oldName }, { kind: 'drop', name: oldName });
    };
    if (this.take('TABLE')) {
      do {
        const source = this.tableName();
        if (this.take('TO')) renameTo(source);
      } while (this.takeSymbol(','));
    } else if (this.altered?.kind === 'table' && !/^(?:COLUMN|INDEX|KEY)$/.test(this.peekKeyword(0))) {
      if (!this.take('TO')) this.take('AS');
      renameTo(this.altered.name);
    }
  }

  /** Reads the count and labels of `SET TIFLASH REPLICA`. `start` is the index of the token SET. */
  private setReplicas(start: number): void {
    const from = this.tokens[start]?.from ?? 0;
    const clauseSoFar = () => this.place(from, this.tokens[this.tokenIndex - 1]?.to ?? from);
    const token = this.tokens[this.tokenIndex];
    if (token !== undefined && placeholderStart.test(this.text(token))) return;
    if (token?.kind !== 'number') {
      const at = token === undefined || token.kind === 'symbol' ? clauseSoFar() : this.placedWord(token).at;
      this.findings.push(policyFinding(['bad-value', 'error'], at, messages.tiflashCount));
      this.clauses.push(clauseSoFar());
      return;
    }
    this.tokenIndex++;
    const { text, at: countAt } = this.placedWord(token);
    const labels = this.peekKeyword(0) === 'LOCATION' ? this.labels() : [];
    this.clauses.push(clauseSoFar());
    if (labels !== undefined && this.altered !== undefined)
      this.statements.push({ ...this.altered, count: Number(text), countAt, labels });
  }

  /** Reads `LOCATION LABELS "a", "b"`. Returns undefined if the list has a placeholder or is invalid. */
  private labels(): PlacedWord[] | undefined {
    const hasLabelsKeyword = this.peekKeyword(1) === 'LABELS';
    this.tokenIndex += hasLabelsKeyword ? 2 : 1;
    const labels: PlacedWord[] = [];
    do {
      const token = this.tokens[this.tokenIndex];
      if (token !== undefined && placeholderStart.test(this.text(token))) return undefined;
      if (!hasLabelsKeyword || token?.kind !== 'string') return this.reportBadLabel(hasLabelsKeyword);
      const { text, at, whole } = readLiteral(this.block, token.from, token.to);
      labels.push({ text, at: text === '' ? whole : at });
      this.tokenIndex++;
    } while (this.takeSymbol(','));
    return labels;
  }

  /** Reports the token at the cursor as an invalid label. If it looks like an unquoted label, the fix quotes it. */
  private reportBadLabel(mayBeLabel: boolean): undefined {
    const token = this.tokens[this.tokenIndex] ?? this.tokens.at(-1);
    if (token === undefined) return;
    const { text, at } = this.placedWord(token);
    const isUnquoted =
      mayBeLabel && token === this.tokens[this.tokenIndex] && /^(?:word|name)$/.test(token.kind);
    const fixes = isUnquoted ? [replaceTextFix(at, JSON.stringify(text))] : [];
    this.findings.push(policyFinding(['bad-value', 'error'], at, messages.tiflashLabels, { fixes }));
  }

  private tableName(): SqlTableName | undefined {
    const first = this.takeIdentifier()?.text;
    const isQualified = first !== undefined && this.takeSymbol('.');
    const table = isQualified ? this.takeIdentifier()?.text : first;
    // A lone `$` is the start of a placeholder such as `${table}`.
    if (table === undefined || table === '$') return undefined;
    return { database: isQualified ? first : this.database, table };
  }

  /** Consumes these words if they come next, and returns whether they did. */
  private take(...words: string[]): boolean {
    const isNext = words.every((word, ahead) => this.peekKeyword(ahead) === word);
    if (isNext) this.tokenIndex += words.length;
    return isNext;
  }

  private takeSymbol(symbol: string): boolean {
    const isNext = this.peekSymbol(0) === symbol;
    if (isNext) this.tokenIndex++;
    return isNext;
  }
}
