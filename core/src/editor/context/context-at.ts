import type { Language } from '../../base/messages/message';
import type { Analysis } from '../../check/analyse';
import { isDescribedIn, isIn } from '../../input/cluster/described-in';
import { mapSections, serverSections } from '../../input/schemas/tiup/topology';
import { cursorAt } from '../cursor/find';
import type { CursorContext } from './context';
import { isOperators, objectAt } from './operator-spot';
import { holds } from './path-at';

/** Returns the completion context at an offset of a file, or undefined inside a comment. */
export function contextAt(
  analysis: Analysis,
  path: string,
  text: string,
  offset: number,
  language: Language,
): CursorContext | undefined {
  const cursor = cursorAt(text, offset);
  if (cursor === undefined) return undefined;
  return { path, text, cursor, ...clusterAt(analysis, path, offset), language };
}

/** Returns the cluster whose document holds an offset of a file, with its plan. */
export function clusterAt(
  { clusters, plans }: Analysis,
  path: string,
  offset: number,
): Pick<CursorContext, 'cluster' | 'plan'> {
  const own = clusters.filter((cluster) => isDescribedIn(cluster, path));
  // A TiDB Operator 2 cluster spans several objects, so this file may have no cluster of its own.
  const cluster = own.find(({ place }) => isIn(place, path) && holds(place, offset)) ?? own[0] ?? clusters[0];
  return { cluster, plan: cluster && plans.get(cluster) };
}

/**
 * Returns true if a file without a cluster looks like the start of one: it is a TiDB Operator object, or it is named
 * like a topology and has only TiUP's sections as top-level keys.
 */
export function looksLikeNewTopology(path: string, text: string): boolean {
  if (isOperators(objectAt(text, 0))) return true;
  if (!isNamedTopology(path)) return false;
  return [...text.matchAll(/^["']?([\w./-]+)["']?[ \t]*:/gm)].every(([, key = '']) => sectionNames.has(key));
}

export function isNamedTopology(path: string): boolean {
  return /(?:topo|tidb|tiup|scale-?out)[^/]*\.ya?ml$/i.test(path);
}

const sectionNames: ReadonlySet<string> = new Set(
  [...mapSections, ...serverSections].map(({ name }) => name),
);
