/** Keeps the list of a proposal's edits short and readable as the user adds to it. */

/** The kinds of edit that set something. A later one of the same kind replaces the last. */
const settingKinds = ['layout', 'racks', 'stores-per-machine'];

/**
 * Returns the list with one more edit. Equal additions in a row become one. `undoes` is true if the edit would bring back
 * what the files have, so that it only takes back the edit that it replaces.
 */
export function withEdit(edits: readonly string[], edit: string, undoes: boolean): string[] {
  const [kind = '', count, ...rest] = edit.split(' ');
  const [lastKind, lastCount, ...lastRest] = edits.at(-1)?.split(' ') ?? [];
  const earlier = edits.slice(0, -1);
  // Added nodes and racks do not depend on the replicas or the leaders, so those are replaced across them.
  const index = edits.findLastIndex((one) => !/^(?:add|racks) /.test(one));
  if ((kind === 'replicas' || kind === 'leaders') && edits[index]?.startsWith(`${kind} `)) {
    const others = edits.toSpliced(index, 1);
    // After a layout or another such edit, it takes an edit to get back to the files' value.
    const isSetEarlier = others.some((one) => one.startsWith('layout ') || one.startsWith(`${kind} `));
    return undoes && !isSetEarlier ? others : [...others, edit];
  }
  if (kind !== lastKind) return [...edits, edit];
  if (settingKinds.includes(kind)) return undoes ? earlier : [...earlier, edit];
  if (kind === 'add' && rest.join() === lastRest.join())
    return [...earlier, [kind, Number(count) + Number(lastCount), ...rest].join(' ')];
  // A second click before the drawing has changed would remove or move the same part again.
  return edit === edits.at(-1) ? [...edits] : [...edits, edit];
}
