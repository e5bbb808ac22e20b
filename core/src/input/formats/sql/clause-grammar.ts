/**
 * Checks where a statement has its clause `PLACEMENT POLICY` or `SET TIFLASH REPLICA`. The rest of TiDB's grammar is not
 * checked. Source: pingcap/tidb, pkg/parser/parser.y (AlterTableStmt, CreateTableStmt, DatabaseOption, AlterRangeStmt),
 * and fillMultiSchemaInfo in pkg/ddl, which allows no other change beside these.
 *
 * A statement is reduced to its *shape*, which is then matched. A shape has the keywords in upper case, and these words:
 * `name`, `text`, `number`, `policy` and `replicas` for the two clauses, `option` for any other option of a table, and
 * `group` for anything in parentheses.
 */

import type { Finding } from '../../../base/findings/finding';
import type { Block, Place } from '../../../base/text/tree/node';
import { messages, policyFinding } from './messages';
import { placeholderSymbols, terminators } from './statements';
import { TokenReader } from './token-reader';
import type { Token } from './tokens';

export interface RefusedStatement {
  readonly whole: Place;
  readonly finding: Finding;
}

/** Returns the statements that TiDB refuses for the position of such a clause. */
export function misplacedClauses(block: Block, tokens: readonly Token[]): RefusedStatement[] {
  return new ClauseReader(block, tokens).read();
}

const reductions: readonly (readonly [RegExp, string])[] = [
  [/ PLACEMENT POLICY (?:SET DEFAULT|(?:= )?(?!SET\b)\w+)/g, ' policy'],
  [/ SET TIFLASH REPLICA number(?: LOCATION LABELS text(?: , text)*)?/g, ' replicas'],
  [/ , (?:ALGORITHM|LOCK)(?: =)? \w+| (?:ALGORITHM|LOCK)(?: =)? \w+ ,/g, ''],
  [/ TTL(?: =)? \w+ \+ INTERVAL \w+ \w+/g, ' option'],
  [
    /(?: DEFAULT)? (?:CHAR(?:ACTER)? SET|CHARSET|COLLATE|ENCRYPTION)(?: =)? (?!policy|replicas)\w+/g,
    ' option',
  ],
  [
    /(?: FORCE| STORAGE| (?:DATA|INDEX)(?= DIRECTORY))? (?!PLACEMENT_)\w+ (?:= \w+|text|number)\b(?<! PARTITIONS? \w+)/g,
    ' option',
  ],
  [/ (?:ENGINE|ROW_FORMAT|TABLESPACE) (?!policy|replicas|PARTITION)\w+/g, ' option'],
];

const tableName = String.raw`(?!policy|text)\w+(?: \. \w+)?`;
const options = '(?: option| policy)+';

/** The shapes that TiDB accepts, and an example of each, by the start of the statement. */
const forms: readonly (readonly [start: RegExp, accepted: RegExp, example: string])[] = [
  [
    /^ALTER (?:IGNORE )?TABLE/,
    new RegExp(
      `TABLE ${tableName}(?: replicas| PARTITION (?!text|group)\\w+${options}|${options}|(?:${options})? (?:PARTITION BY|(?:ADD|REORGANIZE) PARTITION) (?!.*policy).*)$`,
    ),
    'ALTER TABLE t',
  ],
  [
    /^\w+ (?:DATABASE|SCHEMA)/,
    /^\w+ \w+(?: IF NOT EXISTS)?(?: \w+)?(?: option| replicas|(?: DEFAULT)? policy)+$/,
    'ALTER DATABASE d',
  ],
  [/^ALTER RANGE/, /^ALTER RANGE (?:GLOBAL|META|name) policy$/, 'ALTER RANGE global'],
  [
    /^CREATE TABLE/,
    new RegExp(
      `TABLE (?:IF NOT EXISTS )?${tableName} group(?: (?:option|policy)(?:(?: ,)? (?:option|policy))*)?(?!.*(?:policy|replicas|PLACEMENT))`,
    ),
    'CREATE TABLE t (…)',
  ],
];

const partitionDefinition =
  /^ PARTITION \w+(?: VALUES (?:LESS THAN|IN) \w+| DEFAULT)?(?: option| policy)*(?: group)?$/;

class ClauseReader extends TokenReader {
  read(): RefusedStatement[] {
    const refused: RefusedStatement[] = [];
    while (this.tokenIndex < this.tokens.length) {
      if (this.isAtStatement()) refused.push(...this.statement());
      else this.tokenIndex++;
    }
    return refused;
  }

  private isAtStatement(): boolean {
    return (
      /^(?:CREATE|ALTER|DROP)$/.test(this.peekKeyword(0)) &&
      /^(?:IGNORE|TABLE|DATABASE|SCHEMA|RANGE|INDEX)$/.test(this.peekKeyword(1))
    );
  }

  /** Reads one statement, which ends at a terminator or at the next statement. */
  private statement(): RefusedStatement[] {
    const start = this.tokenIndex++;
    let clause: Token | undefined;
    for (let depth = 0; this.tokenIndex < this.tokens.length && !this.isAtStatement(); this.tokenIndex++) {
      const symbol = this.peekSymbol(0) || ' ';
      if (symbol === ';' || (depth === 0 && terminators.includes(symbol))) break;
      depth += Number(symbol === '(') - Number(symbol === ')');
      if (this.isAtClause()) clause = this.tokens[this.tokenIndex];
    }
    // Without a semicolon, the statement may be followed by whatever a client has printed.
    const isComplete = this.peekSymbol(0) === ';' || this.isLastLine(clause);
    if (clause === undefined || !isComplete) return [];
    const tokens = this.tokens.slice(start, this.tokenIndex);
    const shape = this.shapeOf(tokens);
    if (shape === undefined) return [];
    const [, accepted, example = 'ALTER TABLE t'] = forms.find(([pattern]) => pattern.test(shape)) ?? [];
    if (accepted?.test(shape) && !shape.includes('misplaced')) return [];
    const form = /^T/i.test(this.text(clause))
      ? `${/DATABASE/.test(example) ? example : 'ALTER TABLE t'} SET TIFLASH REPLICA 1`
      : `${example}${/^ALTER.* PARTITION/.test(shape) ? ' PARTITION p0' : ''} PLACEMENT POLICY=p`;
    const at = this.place(clause.from, clause.to);
    const finding = policyFinding(['bad-statement', 'error'], at, messages.wrongForm, { args: { form } });
    return [{ whole: this.place(tokens[0]?.from ?? 0, tokens.at(-1)?.to ?? 0), finding }];
  }

  private isAtClause(): boolean {
    const token = this.tokens[this.tokenIndex];
    const word = this.peekKeyword(0);
    if (word === 'PLACEMENT') return this.peekKeyword(1) === 'POLICY';
    if (word === 'TIFLASH')
      return this.peekKeyword(1).startsWith('REPLICA') && this.tokens[this.tokenIndex + 2]?.kind === 'number';
    return token !== undefined && this.peekSymbol(1) === '=' && /^PLACEMENT_POLICY$/i.test(this.text(token));
  }

  private isLastLine(token: Token | undefined): boolean {
    const isAtEnd = token !== undefined && this.tokenIndex === this.tokens.length;
    return isAtEnd && !this.block.text.slice(token.to, this.tokens.at(-1)?.to).includes('\n');
  }

  /**
   * Returns the shape of a statement, or undefined if it has a placeholder. A group that has a policy, and is no list of
   * partitions, becomes `misplaced`.
   */
  private shapeOf(tokens: readonly Token[]): string | undefined {
    const outer: string[] = [];
    let [shape, word] = ['', ''];
    for (const token of tokens) {
      // A table or a partition may be named like an option, such as `charset`.
      const isName =
        token.kind === 'word' &&
        /^(?:TABLE|PARTITION|EXISTS|\.)$/.test(word) &&
        !/^(?:IF|BY|PLACEMENT)$/i.test(this.text(token));
      word = isName ? 'name' : this.wordOf(token);
      if (outer.length === 0 && placeholderSymbols.includes(word)) return undefined;
      if (word === '(') {
        outer.push(shape);
        shape = '';
      } else if (word === ')') {
        const isValid =
          !shape.includes(' PLACEMENT POLICY') ||
          reduced(shape)
            .split(' ,')
            .every((part) => partitionDefinition.test(part));
        shape = `${outer.pop() ?? ''} ${isValid ? 'group' : 'misplaced'}`;
      } else shape += ` ${word}`;
    }
    return shape.includes(' . . .') ? undefined : reduced(shape).trim();
  }

  private wordOf(token: Token): string {
    if (token.kind === 'string') return 'text';
    if (token.kind === 'name' || token.kind === 'number') return token.kind;
    const text = this.text(token);
    return token.kind === 'symbol' || /^\w+$/.test(text) ? text.toUpperCase() : 'name';
  }
}

function reduced(shape: string): string {
  return reductions.reduce((text, [pattern, word]) => text.replace(pattern, word), shape);
}
