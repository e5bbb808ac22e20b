/** Finds the cluster at an offset of a file, and recognizes a topology that the user has only begun to write. */

import type { Language } from '../../base/messages/message';
import type { Analysis } from '../../check/analyse';
import type { Cluster } from '../../input/cluster/cluster';
import { mapSections, serverSections } from '../../input/schemas/tiup/topology';
import { cursorAt } from '../cursor/find';
import type { CursorContext } from './context';
import { clustersDescribedIn, placeIn } from './in-file';
import { isOperatorObject, objectTypeAt } from './operator-spot';
import { containsOffset } from './path-at';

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

/** Returns the cluster whose YAML document holds an offset of a file, with its plan. */
export function clusterAt(
  analysis: Analysis,
  path: string,
  offset: number,
): Pick<CursorContext, 'cluster' | 'plan'> {
  const { clusters, plans } = analysis;
  const clustersInFile = clustersDescribedIn(path, analysis);
  const isAtOffset = ({ place }: Cluster) => {
    const written = placeIn(path, place, analysis);
    return written !== undefined && containsOffset(written, offset);
  };
  // A TiDB Operator 2 cluster spans several objects and files, so the offset may be in no cluster. The file's first
  // cluster is then taken, or else the first of all.
  const cluster =
    clustersInFile.find(isAtOffset) ??
    clustersInFile[0] ??
    clusters.find((one) => one.path === path) ??
    clusters[0];
  return { cluster, plan: cluster && plans.get(cluster) };
}

/**
 * Returns true if a file without a cluster looks like the start of one: it is a TiDB Operator object, or it has only
 * TiUP's sections as top-level keys. Unless it is named like a topology, it must also be empty or begin a typical section.
 */
export function looksLikeNewTopology(path: string, text: string): boolean {
  if (isOperatorObject(objectTypeAt(text, 0))) return true;
  for (const [, key = ''] of text.matchAll(/^["']?([\w./-]+)["']?[ \t]*:/gm))
    if (!sectionNames.has(key)) return false;
  const lines = text.match(/^(?!---) *[^\s#].*/gm) ?? [];
  return hasTopologyFileName(path) || lines.length === 0 || lines.some(beginsTypicalSection);
}

/**
 * Returns true for a line such as `pd_s` or `server_configs:`. An editor asks at the first letter,
 * so one letter is enough for the sections with which a topology usually begins. `global:` is common in other formats.
 */
function beginsTypicalSection(line: string): boolean {
  const typed = line.trimEnd();
  return typed.includes('_')
    ? [...sectionNames].some((name) => `${name}:`.startsWith(typed))
    : ['global', 'pd', 'tidb', 'tikv', 'tiflash'].some((name) => name.startsWith(typed));
}

export function hasTopologyFileName(path: string): boolean {
  return /(?:topo|tidb|tiup|scale-?out)[^/]*\.ya?ml$/i.test(path);
}

const sectionNames: ReadonlySet<string> = new Set(
  [...mapSections, ...serverSections].map(({ name }) => name),
);
