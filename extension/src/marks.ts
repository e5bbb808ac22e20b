/** Tracks annotations on the lines of a text across edits. A mark here is any value with a `line`, counted from 0. */

/**
 * Returns the marks with their lines in the current text. It compares the two texts instead of following edits, so
 * undoing an edit restores the lines. A mark is dropped if its line cannot be identified.
 */
export function moveMarks<M extends { readonly line: number }>(
  marks: readonly M[],
  textBefore: string,
  textNow: string,
): readonly M[] {
  if (textBefore === textNow) return marks;
  const oldLines = textBefore.split('\n');
  const newLines = textNow.split('\n');
  const addedLineCount = newLines.length - oldLines.length;
  const commonLength = Math.min(oldLines.length, newLines.length);
  // The old lines from `changeStart` up to, but not including, `changeEnd` are the ones that differ.
  let changeStart = 0;
  while (changeStart < commonLength && oldLines[changeStart] === newLines[changeStart]) changeStart += 1;
  let changeEnd = oldLines.length;
  while (
    changeEnd > changeStart &&
    changeEnd + addedLineCount > changeStart &&
    oldLines[changeEnd - 1] === newLines[changeEnd + addedLineCount - 1]
  )
    changeEnd -= 1;

  const newLineOf = (line: number): number | undefined => {
    if (line < changeStart) return line;
    if (line >= changeEnd) return line + addedLineCount;
    if (addedLineCount === 0) return line;
    return onlyIndex(newLines, oldLines[line]?.trim());
  };
  return marks.flatMap((mark) => {
    const line = newLineOf(mark.line);
    return line === undefined ? [] : [{ ...mark, line }];
  });
}

/** Returns the index of the only line with this text, or undefined if there are several or none. */
function onlyIndex(lines: readonly string[], trimmedText: string | undefined): number | undefined {
  const indexes = lines.flatMap((line, index) => (line.trim() === trimmedText ? [index] : []));
  return indexes.length === 1 ? indexes[0] : undefined;
}
