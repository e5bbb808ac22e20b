/** Defines the spans that mark secrets in a text, and merges and masks them. */

/** A secret within a text, as offsets in that text. */
export interface SecretSpan {
  readonly from: number;
  readonly to: number;
  /** The name of the secret within the text, such as its TOML keys. Empty if the secret is the whole text. */
  readonly path: readonly string[];
  /** True if the span is exactly the secret, so that a variable can replace it. Otherwise the span may be too long. */
  readonly isExact: boolean;
  /** True if the secret is inside double quotes, in which quotes and backslashes are escaped. */
  readonly isEscaped?: boolean;
}

/** Sorts spans and joins those that overlap. */
export function mergeSpans(spans: readonly SecretSpan[]): SecretSpan[] {
  const merged: SecretSpan[] = [];
  for (const span of spans.toSorted((a, b) => a.from - b.from || b.to - a.to)) {
    const last = merged.at(-1);
    if (last === undefined || span.from >= last.to) merged.push(span);
    else if (span.to > last.to) merged[merged.length - 1] = { ...last, to: span.to, isExact: false };
  }
  return merged;
}

/** Returns the text with each span replaced by the result of `replace`. */
export function replaceSpans(
  text: string,
  spans: readonly SecretSpan[],
  replace: (secret: string, span: SecretSpan) => string,
): string {
  let [result, copiedUpTo] = ['', 0];
  for (const span of mergeSpans(spans)) {
    result += text.slice(copiedUpTo, span.from) + replace(text.slice(span.from, span.to), span);
    copiedUpTo = span.to;
  }
  return result + text.slice(copiedUpTo);
}

/** Replaces each character except white space with `•`, so that lines and columns do not shift. */
export function maskText(secret: string): string {
  return secret.replace(/\S/g, '•');
}
