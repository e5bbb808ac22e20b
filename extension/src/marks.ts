/** This module tracks marks on the lines of a text across edits. Lines are counted from 0. */

/**
 * Returns the marks at their lines in the current text. It compares the two texts, so an undone edit leaves no trace.
 * A mark is dropped if its line cannot be identified.
 */
export function moveMarks<M extends { readonly line: number }>(
  marks: readonly M[],
  textBefore: string,
  textNow: string,
): readonly M[] {
  if (textBefore === textNow) return marks;
  const before = textBefore.split('\n');
  const now = textNow.split('\n');
  const added = now.length - before.length;
  const shorter = Math.min(before.length, now.length);
  let top = 0;
  while (top < shorter && before[top] === now[top]) top += 1;
  let bottom = before.length;
  while (bottom > top && bottom + added > top && before[bottom - 1] === now[bottom + added - 1]) bottom -= 1;

  const moved = (line: number): number | undefined => {
    if (line < top) return line;
    if (line >= bottom) return line + added;
    if (added === 0) return line;
    return onlyIndex(now, before[line]?.trim());
  };
  return marks.flatMap((mark) => {
    const line = moved(mark.line);
    return line === undefined ? [] : [{ ...mark, line }];
  });
}

/** Returns the index of the only line with this text, or undefined if there are several or none. */
function onlyIndex(lines: readonly string[], words: string | undefined): number | undefined {
  const found = lines.flatMap((line, index) => (line.trim() === words ? [index] : []));
  return found.length === 1 ? found[0] : undefined;
}
