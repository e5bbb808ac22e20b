/**
 * Returns whether a text is worth parsing, in linear time. If it returns false, the text is certainly none of our
 * formats.
 */
export function mayBeOurs(path: string, text: string): boolean {
  if (/\.jsonc?$/i.test(path)) return jsonWords.test(text);
  if (/\.sql$/i.test(path)) return sqlWords.test(text);
  return ourNames.test(path) || ourWords.test(text) || jsonWords.test(text);
}

/** Returns whether a text may hold objects of TiDB Operator. If it returns false, the text certainly has none. */
export function mayBeManifest(text: string): boolean {
  return /\bpingcap\.com\b/.test(text);
}

/** Matches the file names of plans, scenarios and settings. */
const ourNames = /\.(?:plan|scenario|regionwise)\.ya?ml$/i;

/**
 * Matches TiUP's sections (or their endings, for misspelt names), TiDB Operator's kinds, and the essential keys of
 * plans and scenarios.
 */
const ourWords =
  /server|_masters|_workers|alertmanagers|monitored|TidbCluster|pingcap|workload|objectives|events/i;

/**
 * Matches the essential keys of rules, groups and topologies. It is stricter than `ourWords`, as much JSON contains
 * "server".
 */
const jsonWords =
  /(?:group_id|label_constraints|location_labels|is_witness|\boverride|_servers)["']?\s*:|TidbCluster/i;

/** Matches the SQL that Regionwise reads: placement policies, their attachments, and TiFlash replicas. */
const sqlWords = /\b(?:placement\s+policy|set\s+tiflash\s+replica)\b/i;
