/**
 * Computes which parts of a cluster, such as zones or machines, are down after a click in the drawing, in the list of
 * failures or in the side bar. A `Run` says what to simulate. A `FailureMenu` comes from the server, and lists all
 * parts and those that are down.
 */
import type { FailureMenu } from '../../../server/src/protocol/failure-menu';
import type { Run, ShownSimulations } from '../../../server/src/protocol/requests';
import { failedParts, isLink } from '../../../server/src/protocol/run-name';
import type { DownMessage, SwitchMessage } from '../messages';

/** Something that can fail: a zone, a rack, a machine or an instance. */
export interface FailablePart {
  /** The part in the syntax of `--fail`. */
  readonly path: string;
  /** The instances that fail with the part. */
  readonly nodes: readonly string[];
  /** For a link, the instances at each of its ends. */
  readonly ends?: readonly (readonly string[])[];
}

/** Returns true if all instances of a part are down, whichever parts caused that. */
export function isDown(part: FailablePart, down: readonly FailablePart[]): boolean {
  return part.nodes.every((node) => down.some(({ nodes }) => nodes.includes(node)));
}

/** Returns true for a link to a site that is down. Cutting it would change nothing. */
export function leadsNowhere({ path, ends = [] }: FailablePart, down: readonly FailablePart[]): boolean {
  return ends.some((nodes) => isDown({ path, nodes }, down));
}

/**
 * Returns the parts that are down after a click, which toggles the clicked part. A newly failed part replaces the parts
 * inside it. Restoring a machine in a failed zone, for example, leaves the rest of the zone down. That rest is listed
 * as the largest possible parts from `allParts`.
 */
export function afterClick(
  clicked: FailablePart,
  down: readonly FailablePart[],
  allParts: readonly FailablePart[],
): FailablePart[] {
  if (!isDown(clicked, down)) return [...down.filter((part) => !isDown(part, [clicked])), clicked];
  const overlapsClicked = ({ nodes }: FailablePart) => nodes.some((node) => clicked.nodes.includes(node));
  const stillDown = down.filter((part) => !overlapsClicked(part));
  for (const part of allParts.toSorted((a, b) => b.nodes.length - a.nodes.length))
    if (!overlapsClicked(part) && isDown(part, down) && !isDown(part, stillDown)) stillDown.push(part);
  return stillDown;
}

/**
 * Returns the parts that are down in `cluster`, and the down parts that name no cluster. If `cluster` is undefined,
 * it returns all parts that are down.
 */
export function downIn(
  { down }: Pick<FailureMenu, 'down'>,
  cluster: string | undefined,
): FailureMenu['down'] {
  return down.filter((part) => part.cluster === undefined || (cluster ?? part.cluster) === part.cluster);
}

/** Returns the displayed run plus the parts of `added`. If `added` is in another cluster, it starts a new run. */
export function runWith(
  menu: Pick<FailureMenu, 'parts' | 'down'>,
  displayedRun: ShownSimulations | undefined,
  added: Run,
): ShownSimulations {
  let down: readonly FailablePart[] = downIn(menu, added.cluster);
  if (down.length === 0) return added;
  const parts = menu.parts.filter(({ cluster }) => cluster === menu.down[0]?.cluster);
  for (const path of failedParts(added)) {
    // A typed path may be spelled differently from the menu's paths. It then becomes a part of its own, which
    // overlaps no other.
    const part = parts.find((one) => one.path === path) ?? { path, nodes: [path] };
    if (!isDown(part, down)) down = afterClick(part, down, []);
  }
  const paths = [...new Set(down.map(({ path }) => path))];
  return withParts(
    displayedRun,
    paths.filter((path) => !parts.some((part) => part.path === path && leadsNowhere(part, down))),
  );
}

/**
 * Returns the run after a click, or undefined if no part is left down. `isFirst` is true if nothing was down in the
 * cluster. The page sends only the added and removed paths, because its own full list may lag behind earlier clicks.
 */
export function runAfter(
  displayedRun: ShownSimulations | undefined,
  { cluster, isFirst, add, remove }: DownMessage,
): ShownSimulations | undefined {
  const baseRun = isFirst || displayedRun?.fail === undefined ? { cluster } : displayedRun;
  const remainingPaths = failedParts(baseRun).filter((path) => !remove.includes(path));
  const fail = [...new Set([...remainingPaths, ...add])];
  return fail.length === 0 ? undefined : withParts(baseRun, fail);
}

/**
 * Returns a run in which other parts fail. The chosen place of PD's leader is dropped, because its switch may
 * disappear. So is the kind of failure if only links are left, because a link can only be cut.
 */
export function withParts(run: ShownSimulations | undefined, fail: readonly string[]): ShownSimulations {
  const { pdLeader: _, how, ...rest } = run ?? {};
  return { ...rest, fail, ...(how !== undefined && !fail.every(isLink) && { how }) };
}

/** Returns the run after a choice in a switch. */
export function runSwitched(run: ShownSimulations, { key, value }: SwitchMessage): ShownSimulations {
  const { pdLeader: _, ...rest } = run;
  if (value !== '') return { ...rest, [key]: value };
  const { stop: _stop, ...withoutStop } = rest;
  return key === 'stop' ? withoutStop : rest;
}
