/** Lists the server sections of a TiUP topology, such as `tikv_servers`, with their items, in the file's order. */

import { isNearMatch } from '../../../base/findings/nearest';
import type { MapNode, Pair } from '../../../base/text/tree/node';
import { asMap, asSequence, entries, find } from '../../../base/text/tree/walk';
import type { ServerSection } from '../../schemas/tiup/field';
import { serverSections } from '../../schemas/tiup/topology';

export interface SectionItems {
  readonly section: ServerSection;
  /** The section's key and value in the file. */
  readonly pair: Pair;
  /** The items that are maps. Any other item is not an instance, and is reported elsewhere. */
  readonly items: readonly MapNode[];
}

const sectionsByName = new Map(serverSections.map((section) => [section.name, section]));

/** Misspelt keys are looked for only in maps with at most this many keys. A larger map is not written by hand. */
export const maxHandWrittenKeys = 200;

/**
 * Returns the section that a top-level key names. A key with one typo counts too, unless the correct key is also
 * present. The typo is reported elsewhere, and reading the section avoids follow-up findings about missing servers.
 */
export function sectionOf(key: string, topology: MapNode): ServerSection | undefined {
  const exact = sectionsByName.get(key);
  if (exact !== undefined || topology.pairs.length > maxHandWrittenKeys) return exact;
  const similarSection = serverSections.find((section) => isNearMatch(key, section.name));
  return similarSection !== undefined && find(topology, similarSection.name) === undefined
    ? similarSection
    : undefined;
}

export function serverItems(topology: MapNode | undefined): SectionItems[] {
  const sections: SectionItems[] = [];
  if (topology === undefined) return sections;
  for (const pair of entries(topology)) {
    const section = sectionOf(pair.key.text, topology);
    if (section === undefined) continue;
    const items = (asSequence(pair.value)?.items ?? []).map(asMap).filter((item) => item !== undefined);
    sections.push({ section, pair, items });
  }
  return sections;
}
