/** Lists the server sections of a topology with their items, in the file's order. */

import { isNearMatch } from '../../../base/findings/nearest';
import type { MapNode, Pair } from '../../../base/text/tree/node';
import { asMap, asSequence, entries, find } from '../../../base/text/tree/walk';
import type { ServerSection } from '../../schemas/tiup/field';
import { serverSections } from '../../schemas/tiup/topology';

export interface SectionItems {
  readonly section: ServerSection;
  readonly pair: Pair;
  /** The items that are maps. Any other item is reported and is not an instance. */
  readonly items: readonly MapNode[];
}

const sectionsByName = new Map(serverSections.map((section) => [section.name, section]));

/** The most keys of a map in which misspelt names are looked for. A larger map is not written by hand. */
export const handWrittenKeysMax = 200;

/**
 * Returns the section that a top-level key names. A key with one typo counts too, unless the correct key is also
 * present. The typo is reported elsewhere, and reading the section avoids follow-up findings about missing servers.
 */
export function sectionOf(key: string, topology: MapNode): ServerSection | undefined {
  const exact = sectionsByName.get(key);
  if (exact !== undefined || topology.pairs.length > handWrittenKeysMax) return exact;
  const meant = serverSections.find((section) => isNearMatch(key, section.name));
  return meant !== undefined && find(topology, meant.name) === undefined ? meant : undefined;
}

export function serverItems(topology: MapNode | undefined): SectionItems[] {
  const found: SectionItems[] = [];
  if (topology === undefined) return found;
  for (const pair of entries(topology)) {
    const section = sectionOf(pair.key.text, topology);
    if (section === undefined) continue;
    const items = (asSequence(pair.value)?.items ?? []).map(asMap).filter((item) => item !== undefined);
    found.push({ section, pair, items });
  }
  return found;
}
