/** This module computes which parts are down after a click in the drawing, in the list of failures or in the side bar. */
import type { FailureMenu } from '../../../server/src/protocol/failure-menu';
import type { Run, Shown } from '../../../server/src/protocol/requests';
import { failedParts } from '../../../server/src/protocol/run-name';
import type { DownMessage } from '../messages';

/** Something that can fail: a zone, a rack, a machine or an instance. */
export interface Part {
  /** The part in the syntax of `--fail`. */
  readonly path: string;
  /** The instances that fail with the part. */
  readonly nodes: readonly string[];
}

/** Returns true if all instances of a part are down, whichever parts caused that. */
export function isDown(part: Part, down: readonly Part[]): boolean {
  return part.nodes.every((node) => down.some(({ nodes }) => nodes.includes(node)));
}

/**
 * Returns the parts that are down after a click. A newly failed part replaces the parts inside it. If a part is
 * restored inside a larger failed part, the remainder stays down, expressed as the largest parts of `all` that fit.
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

/** Returns the displayed run plus the parts of `added`. If `added` is in another cluster, it starts a new run. */
export function runWith(
  menu: Pick<FailureMenu, 'parts' | 'down'>,
  shown: Shown | undefined,
  added: Run,
): Shown {
  let down: readonly Part[] = downIn(menu, added.cluster);
  if (down.length === 0) return added;
  const parts = menu.parts.filter(({ cluster }) => cluster === menu.down[0]?.cluster);
  for (const path of failedParts(added)) {
    // A typed path may be spelled differently from the menu's paths.
    const part = parts.find((one) => one.path === path) ?? { path, nodes: [path] };
    if (!isDown(part, down)) down = afterClick(part, down, []);
  }
  return { ...shown, fail: [...new Set(down.map(({ path }) => path))] };
}

/**
 * Returns the run after a click, or undefined if no part is left down. The page sends a difference rather than a
 * list, because a page from an earlier answer may not reflect every click.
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
