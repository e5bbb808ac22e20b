export interface Result {
  readonly outcome: 'caught' | 'endless' | 'capped' | 'survived' | 'unreached';
}

export function decisive(one: Result, other: Result): Result;
export function scoreOf(results: readonly Result[]): string;
