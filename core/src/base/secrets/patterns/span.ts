/** A secret within a text, as offsets in that text. */
export interface Span {
  readonly from: number;
  readonly to: number;
  /** What the text calls it, such as the keys of TOML that lead to it. Empty if it is the whole text. */
  readonly path: readonly string[];
  /** The span is the secret and nothing else, so a variable can take its place. Otherwise it may reach further, to be safe. */
  readonly isExact: boolean;
  /** It stands between double quotes within the text, where quotes and backslashes are escaped. */
  readonly isEscaped?: boolean;
}

/** Sorts spans and joins those that overlap. */
export function joined(spans: readonly Span[]): Span[] {
  const all: Span[] = [];
  for (const span of spans.toSorted((a, b) => a.from - b.from || b.to - a.to)) {
    const last = all.at(-1);
    if (last === undefined || span.from >= last.to) all.push(span);
    else if (span.to > last.to) all[all.length - 1] = { ...last, to: span.to, isExact: false };
  }
  return all;
}

/** Returns the text with other text in place of each span. */
export function replaced(
  text: string,
  spans: readonly Span[],
  replace: (secret: string, span: Span) => string,
): string {
  let [result, at] = ['', 0];
  for (const span of joined(spans)) {
    result += text.slice(at, span.from) + replace(text.slice(span.from, span.to), span);
    at = span.to;
  }
  return result + text.slice(at);
}

/** Returns `•` for each character but white space, so that lines and columns stay where they are. */
export function cover(secret: string): string {
  return secret.replace(/\S/g, '•');
}
