/** What a click in the drawing, a row of the list of failures or a row of the side bar does to the parts that are down. */
import type { FailureMenu } from '../../../server/src/protocol/failure-menu';
import type { Run, Shown } from '../../../server/src/protocol/requests';
import { failedParts } from '../../../server/src/protocol/run-name';
import type { DownMessage } from '../messages';

/** Something that can fail: a zone, a rack, a machine or an instance. */
export interface Part {
  /** As `--fail` takes it. */
  readonly path: string;
  /** The instances of the drawing that fail with it. */
  readonly nodes: readonly string[];
}

/** A part is down when all of its instances are, whichever parts took them along. */
export function isDown(part: Part, down: readonly Part[]): boolean {
  return part.nodes.every((node) => down.some(({ nodes }) => nodes.includes(node)));
}

/**
 * What is down after a click. A part that fails replaces those inside it. Where a part comes back inside a larger one,
 * the rest of the larger one stays down, in the largest of `all` that fit.
 */
export function afterClick(clicked: Part, down: readonly Part[], all: readonly Part[]): Part[] {
  if (!isDown(clicked, down)) return [...down.filter((part) => !isDown(part, [clicked])), clicked];
  const isHit = ({ nodes }: Part) => nodes.some((node) => clicked.nodes.includes(node));
  const staying = down.filter((part) => !isHit(part));
  for (const part of all.toSorted((a, b) => b.nodes.length - a.nodes.length))
    if (!isHit(part) && isDown(part, down) && !isDown(part, staying)) staying.push(part);
  return staying;
}

/** Returns the parts of the menu that are down in this cluster. */
export function downIn(
  { down }: Pick<FailureMenu, 'down'>,
  cluster: string | undefined,
): FailureMenu['down'] {
  return down.filter((part) => part.cluster === undefined || (cluster ?? part.cluster) === part.cluster);
}

/** Returns the run on show with the parts of `added`. In another cluster, `added` begins a new run. */
export function runWith(
  menu: Pick<FailureMenu, 'parts' | 'down'>,
  shown: Shown | undefined,
  added: Run,
): Shown {
  let down: readonly Part[] = downIn(menu, added.cluster);
  if (down.length === 0) return added;
  const parts = menu.parts.filter(({ cluster }) => cluster === menu.down[0]?.cluster);
  for (const path of failedParts(added)) {
    // What was typed may be spelled otherwise than the menu has it.
    const part = parts.find((one) => one.path === path) ?? { path, nodes: [path] };
    if (!isDown(part, down)) down = afterClick(part, down, []);
  }
  return { ...shown, fail: [...new Set(down.map(({ path }) => path))] };
}

/**
 * The run after a click; nothing where no part is left. The page sends a change and not a list, because the page of an
 * earlier answer may not know of every click.
 */
export function runAfter(
  shown: Shown | undefined,
  { cluster, isFirst, add, remove }: DownMessage,
): Shown | undefined {
  const before = isFirst || shown?.fail === undefined ? { cluster } : shown;
  const kept = failedParts(before).filter((path) => !remove.includes(path));
  const fail = [...new Set([...kept, ...add])];
  return fail.length === 0 ? undefined : { ...before, fail };
}
