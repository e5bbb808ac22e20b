/** Provides a cursor over SQL tokens, with look-ahead, as the base class of the statement readers. */

import type { Block, Place } from '../../../base/text/tree/node';
import type { PlacedWord } from '../../cluster/placement';
import { readLiteral } from './literal';
import type { Token } from './tokens';

export class TokenReader {
  protected at = 0;

  constructor(
    protected readonly block: Block,
    protected readonly tokens: readonly Token[],
  ) {}

  protected identifier(): PlacedWord | undefined {
    const token = this.tokens[this.at];
    if (token?.kind !== 'word' && token?.kind !== 'name') return undefined;
    this.at++;
    return this.word(token);
  }

  protected word(token: Token): PlacedWord {
    const at = this.place(token.from, token.to);
    const quoted = token.kind === 'name' || token.kind === 'string';
    return { text: quoted ? readLiteral(this.block, token.from, token.to).text : this.text(token), at };
  }

  protected upper(ahead: number): string {
    const token = this.tokens[this.at + ahead];
    // No keyword is this long. The check avoids copying the megabyte-long words of a generated file.
    return token?.kind === 'word' && token.to - token.from < 16 ? this.text(token).toUpperCase() : '';
  }

  protected symbol(ahead: number): string {
    const token = this.tokens[this.at + ahead];
    return token?.kind === 'symbol' ? this.text(token) : '';
  }

  protected text({ from, to }: Token): string {
    return this.block.text.slice(from, to);
  }

  protected place(from: number, to: number): Place {
    return { block: this.block, from, to };
  }
}
