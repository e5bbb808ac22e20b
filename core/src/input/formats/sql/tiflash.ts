/** Reads `SET TIFLASH REPLICA`, and the statements that decide which tables it affects. Source: pingcap/tidb, parser.y. */

import type { Finding } from '../../../base/findings/finding';
import type { Block, Place } from '../../../base/text/tree/node';
import type { PlacedWord } from '../../cluster/placement';
import type { SetReplicas, SqlTableName, TiflashStatement } from '../../cluster/tiflash-statements';
import { readLiteral } from './literal';
import { messages, policyFinding, writeFix } from './messages';
import { TokenReader } from './token-reader';
import type { Token } from './tokens';

export interface ReadTiflash {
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
export function readTiflash(block: Block, tokens: readonly Token[]): ReadTiflash {
  return new TiflashReader(block, tokens).read();
}

/** Matches the start of a placeholder, such as `{{ n }}`, `${n}`, `%d`, `?` or `:n`. */
const hole = /^[{[<%:?@$]/;

class TiflashReader extends TokenReader {
  /** The database of the last USE. */
  private database: string | undefined;
  /** The object that the current ALTER changes. */
  private altered: Pick<SetReplicas, 'kind' | 'name'> | undefined;
  private readonly statements: TiflashStatement[] = [];
  private readonly clauses: Place[] = [];
  private readonly findings: Finding[] = [];

  read(): ReadTiflash {
    while (this.at < this.tokens.length) {
      const start = this.at;
      this.step();
      this.at = Math.max(this.at, start + 1);
    }
    const { statements, clauses, findings } = this;
    return { statements: clauses.length === 0 ? [] : statements, clauses, findings };
  }

  private step(): void {
    const start = this.at;
    const word = this.upper(0);
    if (this.symbol(0) === ';') this.altered = undefined;
    else if (word === 'SHOW') this.take('SHOW', 'CREATE');
    else if (word === 'USE' && !/^(?:INDEX|KEY)$/.test(this.upper(1))) {
      this.at++;
      this.database = this.identifier()?.text;
    } else if (word === 'ALTER') this.alter();
    else if (word === 'CREATE' && this.take('CREATE', 'TABLE')) this.create();
    else if (word === 'DROP' && this.take('DROP', 'TABLE')) this.drop();
    else if (word === 'RENAME') this.rename();
    else if (word === 'SET' && this.take('SET', 'TIFLASH', 'REPLICA')) this.setReplicas(start);
  }

  private alter(): void {
    this.at++;
    this.take('IGNORE');
    if (this.take('TABLE')) {
      const name = this.tableName();
      this.altered = name && { kind: 'table', name };
    } else if (this.take('DATABASE') || this.take('SCHEMA')) {
      const database = this.upper(0) === 'SET' ? this.database : this.identifier()?.text;
      this.altered = { kind: 'database', name: { database, table: '*' } };
    }
  }

  private create(): void {
    const isOptional = this.take('IF', 'NOT', 'EXISTS');
    const name = this.tableName();
    this.takeSymbol('(');
    const like = this.take('LIKE') ? this.tableName() : undefined;
    if (name !== undefined) this.statements.push({ kind: 'create', name, like, isOptional });
  }

  private drop(): void {
    this.take('IF', 'EXISTS');
    do {
      const name = this.tableName();
      if (name !== undefined) this.statements.push({ kind: 'drop', name });
    } while (this.takeSymbol(','));
  }

  /** Reads `RENAME TABLE a TO b, c TO d`, and the clause `RENAME TO b` of ALTER TABLE. */
  private rename(): void {
    this.at++;
    const renameTo = (like: SqlTableName | undefined) => {
      const name = like && this.tableName();
      if (like && name) this.statements.push({ kind: 'create', name, like }, { kind: 'drop', name: like });
    };
    if (this.take('TABLE')) {
      do {
        const old = this.tableName();
        if (this.take('TO')) renameTo(old);
      } while (this.takeSymbol(','));
    } else if (this.altered?.kind === 'table' && !/^(?:COLUMN|INDEX|KEY)$/.test(this.upper(0))) {
      if (!this.take('TO')) this.take('AS');
      renameTo(this.altered.name);
    }
  }

  /** Reads the count and labels of `SET TIFLASH REPLICA`. `start` is the index of the token SET. */
  private setReplicas(start: number): void {
    const from = this.tokens[start]?.from ?? 0;
    const clause = () => this.place(from, this.tokens[this.at - 1]?.to ?? from);
    const token = this.tokens[this.at];
    if (token !== undefined && hole.test(this.text(token))) return;
    if (token?.kind !== 'number') {
      const at = token === undefined || token.kind === 'symbol' ? clause() : this.word(token).at;
      this.findings.push(policyFinding(['bad-value', 'error'], at, messages.tiflashCount));
      this.clauses.push(clause());
      return;
    }
    this.at++;
    const { text, at: countAt } = this.word(token);
    const labels = this.upper(0) === 'LOCATION' ? this.labels() : [];
    this.clauses.push(clause());
    if (labels !== undefined && this.altered !== undefined)
      this.statements.push({ ...this.altered, count: Number(text), countAt, labels });
  }

  /** Reads `LOCATION LABELS "a", "b"`. Returns undefined if the list has a placeholder or is invalid. */
  private labels(): PlacedWord[] | undefined {
    const isSpelt = this.upper(1) === 'LABELS';
    this.at += isSpelt ? 2 : 1;
    const labels: PlacedWord[] = [];
    do {
      const token = this.tokens[this.at];
      if (token !== undefined && hole.test(this.text(token))) return undefined;
      if (!isSpelt || token?.kind !== 'string') return this.refuseLabel(isSpelt);
      const { text, at, whole } = readLiteral(this.block, token.from, token.to);
      labels.push({ text, at: text === '' ? whole : at });
      this.at++;
    } while (this.takeSymbol(','));
    return labels;
  }

  private refuseLabel(mayBeLabel: boolean): undefined {
    const token = this.tokens[this.at] ?? this.tokens.at(-1);
    if (token === undefined) return;
    const { text, at } = this.word(token);
    const isBare = mayBeLabel && token === this.tokens[this.at] && /^(?:word|name)$/.test(token.kind);
    const fixes = isBare ? [writeFix(at, JSON.stringify(text))] : [];
    this.findings.push(policyFinding(['bad-value', 'error'], at, messages.tiflashLabels, { fixes }));
  }

  private tableName(): SqlTableName | undefined {
    const first = this.identifier()?.text;
    const isQualified = first !== undefined && this.takeSymbol('.');
    const table = isQualified ? this.identifier()?.text : first;
    if (table === undefined || table === '$') return undefined;
    return { database: isQualified ? first : this.database, table };
  }

  /** Consumes these words if they come next, and returns whether they did. */
  private take(...words: string[]): boolean {
    const isThere = words.every((word, ahead) => this.upper(ahead) === word);
    if (isThere) this.at += words.length;
    return isThere;
  }

  private takeSymbol(symbol: string): boolean {
    const isThere = this.symbol(0) === symbol;
    if (isThere) this.at++;
    return isThere;
  }
}
