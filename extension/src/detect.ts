/**
 * Cheaply guesses whether a text is a TiDB topology, placement rules or placement policies. The guess decides whether
 * to start the language server, which then determines the real kind. It looks for keywords rather than structure, so
 * that it also finds a topology with unusual indentation or an error. A false positive costs one idle process.
 */

/** The sections of a TiUP topology that list a component. A file without any of them is not a topology. */
const tiupSections = [
  'pd_servers',
  'tso_servers',
  'scheduling_servers',
  'tidb_servers',
  'tikv_servers',
  'tiflash_servers',
  'tiproxy_servers',
  'cdc_servers',
  'kvcdc_servers',
  'pump_servers',
  'drainer_servers',
  'tikv_worker_servers',
  'tici_servers',
];

/**
 * Matches such a section as a key: at the start of a line or after `{`, `,` or `-`. A mistyped full-width colon
 * counts too.
 */
const tiupKey = new RegExp(
  `(?:^|[{,-])[ \\t\uFEFF]*["']?(?:${tiupSections.join('|')})["']?[ \\t]*[:\\uff1a]`,
  'm',
);

/** Matches `kind: TidbCluster` of TiDB Operator 1, or the API group of TiDB Operator 2. */
const operatorKey =
  /^[ \t-]*["']?(?:kind["']?[ \t]*:[ \t]*["']?TidbCluster\b|apiVersion["']?[ \t]*:[ \t]*["']?core\.pingcap\.com\/)/m;

/** Matches the name of a kustomization. Its text need not mention the cluster, so only the server can tell whose it is. */
export const kustomizationName = /(?:^|\/)kustomization\.ya?ml$/;

/** Returns true for a file with objects of Flux or Argo CD that may deploy a cluster. */
function isClusterDelivery(text: string): boolean {
  return /kustomize\.toolkit\.fluxcd\.io\/|argoproj\.io\//.test(text) && /tidb|tikv|pingcap/i.test(text);
}

/** Returns true for a JSON patch of a cluster's component. */
function isJsonPatch(text: string): boolean {
  return /\bpath["']?: {0,9}["']?\/spec\/(?:pd|ti(?:kv|db|flash|cdc|proxy)|version)\b/.test(text);
}

/** Matches the names of plans and scenarios. They are recognised by name, because they start out empty. */
const planOrScenarioName = /\.(plan|scenario)\.ya?ml$/i;

/** Matches a text with only blank lines and comments. The server offers whole topologies as completions for such a file. */
const emptyText = /^\uFEFF?(?:[ \t]*(?:#[^\n]*)?(?:\r?\n|$))*$/;
/** Matches a hidden file, or a file in a hidden folder such as `.github`. An empty file there belongs to another tool. */
const hiddenPath = /(?:^|\/)\.[^/]/;

/**
 * Matches PD's placement rules by a distinctive key, by a group and a role close together, or by the keys of a rule
 * group.
 */
const ruleWords =
  /"(?:label_constraints|location_labels|group_override)"\s*:|"group_id"[^{}]{0,400}"role"\s*:\s*"|"role"\s*:\s*"[^{}]{0,400}"group_id"|^\s*\[?\s*\{\s*"id"[^{}]{0,200}"override"\s*:\s*(?:true|false)\s*\}/;

/** The number of characters of JSON that are examined. The first rule of a file is near its start. */
export const ruleScanLength = 16_384;

const policyWords = /\b(?:placement\s+policy|set\s+tiflash\s+replica)\b|\bglobal[\s.`]+ti(?:db|kv|flash)_/i;

export type Detected =
  'empty' | 'tiup' | 'operator' | 'overlay' | 'plan' | 'scenario' | 'rules' | 'policies' | 'config' | 'none';

/** Guesses by its name whether a TOML file configures a server, as `tikv.toml` does. */
export function detectServerConfig(path: string): Detected {
  return /(?:pd|tikv|tidb|tiflash)[^/]*\.toml$/i.test(path) ? 'config' : 'none';
}

/** Guesses the kind of a YAML text, in time linear in its length. */
export function detect(text: string, path = ''): Detected {
  const kindByName = planOrScenarioName.exec(path)?.[1]?.toLowerCase();
  if (kindByName !== undefined) return kindByName === 'plan' ? 'plan' : 'scenario';
  if (tiupKey.test(text)) return 'tiup';
  if (operatorKey.test(text)) return 'operator';
  if (kustomizationName.test(path) || isClusterDelivery(text) || isJsonPatch(text)) return 'overlay';
  return emptyText.test(text) && !hiddenPath.test(path) ? 'empty' : 'none';
}

/** Matches a misspelt section, such as `tikv_server:`, whose first entry is a machine. */
const misspeltSection = /^(?:pd|ti[a-z]{1,7})[\w -]{0,12}:[ \t]*(?:#[^\n]*)?\s{1,200}- +host:/im;

/**
 * Returns true if a YAML file may be a topology or a manifest, even a ruined one. Only its name, or a plan file beside
 * it, tells what an empty, locked or overwritten file was meant to be.
 */
export function mayHoldCluster(text: string, path: string): boolean {
  const kind = detect(text, path);
  // The server names the kustomizations of each manifest, so those of other applications are never asked about.
  if (kind === 'tiup' || kind === 'operator' || isClusterDelivery(text)) return true;
  return /(?:^|\/)topology\.ya?ml$/.test(path) || (kind === 'none' && misspeltSection.test(text));
}

/** Guesses whether a JSON text has placement rules, or is a patch of a cluster. */
export function detectRules(text: string): Detected {
  const head = text.slice(0, ruleScanLength);
  return ruleWords.test(head) ? 'rules' : isJsonPatch(head) ? 'overlay' : 'none';
}

/** Returns `policies` if a SQL text has placement policies, TiFlash replicas or global variables of TiDB, and otherwise `none`. */
export function detectPolicies(text: string): Detected {
  return policyWords.test(text) ? 'policies' : 'none';
}
