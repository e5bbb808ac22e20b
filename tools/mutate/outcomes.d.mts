export interface Result {
  readonly outcome: 'caught' | 'endless' | 'capped' | 'survived' | 'unreached';
}

export function scoreOf(bugs: readonly { readonly landing: Result; readonly rest?: Result }[]): string;
