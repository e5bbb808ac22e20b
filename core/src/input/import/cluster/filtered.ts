/** Tells from the command above a list of stores whether it lists only some of them. */

import { filteredKey } from '../../formats/pd/store-lists';
import type { Inventory } from '../inventory';

/** Source: tikv/pd, tools/pd-ctl/pdctl/command/store_command.go and label_command.go; `tiup cluster display --help`. */
const filters =
  /\bstores?[\s/]+check\b|\blabels?[\s/]+stores?\b|\bjq\b.*\bselect\b|\btikv_store_status\b.*\bwhere\b|\sdisplay\s.*\s(?:-N|--node)/i;

/** Returns the output of `command`, marked as filtered if that selects stores. */
export function withCoverage(part: Inventory, command: string): Inventory {
  return isFilter(command, part.nodes?.length ?? 0) ? asFiltered(part) : part;
}

function isFilter(command: string, rowCount: number): boolean {
  const states = /\bstores?\b.*?(?:--|\?)state\b(.*)/.exec(command)?.[1]?.replace(/\S*[.:]\S*/g, '');
  // Without a filter, PD lists the stores that are Up (0) or Offline (1). Its Up includes those that are down.
  if (states !== undefined && !(/\b(?:up|0)\b/i.test(states) && /\b(?:offline|1)\b/i.test(states)))
    return true;
  const [, limit, offset] = /\btikv_store_status\b.*\blimit\s+(\d+)\s*(,|offset)?/i.exec(command) ?? [];
  return filters.test(command) || offset !== undefined || Number(limit) <= rowCount;
}

/** Marks the stores of an output as only some of a cluster's. */
export function asFiltered(part: Inventory): Inventory {
  const dumps = (part.dumps ?? []).map((dump) =>
    dump.kind === 'stores' && typeof dump.text === 'string'
      ? { ...dump, text: dump.text.replace('{', `{ "${filteredKey}": true,`) }
      : dump,
  );
  return { ...part, dumps, isFiltered: true };
}
