/** Builds the state that a change starts from, and reads the policies and rules that a cluster's files define. */

import type { RuleSet } from '../../engines/placement/rules/rule-set';
import { isTombstone } from '../../input/cluster/as-running';
import type { Cluster } from '../../input/cluster/cluster';
import type { PlacementPolicy } from '../../input/cluster/placement';
import type { Description } from '../../model/description/describe';
import { rulesOf } from '../../model/description/rules';
import { pdConfigOf } from '../../model/description/settings/pd-config';
import type { Difference } from '../../model/difference/difference';
import { objectsIn } from '../../model/difference/manifests';
import { isPersistedByPd, valueInForce } from '../../model/difference/settings';
import type { ClusterState } from '../actions/action';
import { isDefaultRule } from '../actions/pd-default-rule';
import { ruleGroupIn, ruleJson, ruleKey } from '../actions/pd-rules';
import { policyEntry, targetEntry } from '../actions/sql';
import { storedTopologyOf } from '../actions/stored-topology';
import type { DeadNodes } from './running/dead-machines';

/** Returns the state before the first step. `described` is today's cluster plus the stores that will join. */
export function startState(
  described: Description,
  { before, settings, removed, redeployed }: Difference,
  { confirmed, presumed }: DeadNodes,
): ClusterState {
  const { maxReplicas, locationLabels, isolationLevel, strictlyMatchLabel } =
    described.view.config.replication;
  const pdSettings = new Map([
    ['replication.max-replicas', `${maxReplicas}`],
    ['replication.location-labels', `${locationLabels}`],
    ['replication.isolation-level', isolationLevel],
    ['replication.strictly-match-label', `${strictlyMatchLabel}`],
  ]);
  for (const change of settings.filter(isPersistedByPd)) {
    const text = valueInForce(described.version, change, 'before');
    if (text !== undefined) pdSettings.set(change.key, text);
  }
  // If the `import` command could not see a value, the description holds a default in its place. A rollback must not
  // set that guess, so it is dropped.
  if (described.standings.replicas === 'unknown') pdSettings.delete('replication.max-replicas');
  if (described.standings.locationLabels === 'unknown') pdSettings.delete('replication.location-labels');
  // Some instances that the change removes may be in the state Tombstone already. They still count as `leaving`,
  // because TiUP lists them until they are pruned.
  const tombstones = [...removed, ...redeployed.map(([old]) => old)].filter((instance) =>
    isTombstone(before, instance),
  );
  return {
    described,
    pdSettings,
    sql: sqlEntries(before),
    topology: { ...storedTopologyOf(before), leaving: new Set(tombstones.map(({ id }) => id)) },
    objects: objectsIn(before),
    dead: new Set([...confirmed, ...presumed].map(({ id }) => id)),
  };
}

/** Returns the placement policies in a cluster's SQL files, and the policy of each target such as a table. */
export function sqlEntries({ placement }: Cluster): Map<string, string> {
  const entries = new Map(
    placement?.policies.map((policy) => [policyEntry(policy.name), policyOptionsText(policy)]),
  );
  for (const { target, policy } of placement?.attachments ?? []) {
    if (target === undefined) continue;
    if (policy === undefined) entries.delete(targetEntry(target));
    else entries.set(targetEntry(target), policy.text.toLowerCase());
  }
  return entries;
}

/** Returns the placement rules that a cluster's own files define, without dumps, policies and TiFlash. */
export function writtenRules(cluster: Cluster): RuleSet | undefined {
  // `running.written` is the cluster without the facts from its dumps.
  const asInFiles = cluster.running?.written ?? cluster;
  const ruleFiles = cluster.placement?.ruleFiles.filter(({ isDump }) => isDump !== true) ?? [];
  return rulesOf(
    { ...asInFiles, placement: { ruleFiles, policies: [], attachments: [], words: [] } },
    [],
    pdConfigOf(asInFiles),
  ).set;
}

/** Returns each rule as comparable text, by the rule's name. */
export function ruleTexts(set: RuleSet | undefined): Map<string, string> {
  return new Map(
    set?.rules.map((rule) => [
      ruleKey(rule),
      JSON.stringify([ruleJson(rule), ruleGroupIn(set, rule.groupId)]),
    ]),
  );
}

/** Returns a policy's options as written, on one line and without comments. */
export function policyOptionsText({ at, end }: PlacementPolicy): string {
  const written = at.block.text.slice(at.to, end.to).replace(/^`/, '');
  // The first pattern keeps quoted strings, and replaces each SQL comment with a space.
  return written
    .replace(/("[^"]*"|'[^']*')|(?:--\s|#).*|\/\*[\s\S]*?\*\//g, (_, quoted = ' ') => quoted)
    .replace(/\s+/g, ' ')
    .trim();
}

/** Returns true if a cluster's rule files rewrite or remove `pd/default`, so that PD's settings place no copies. */
export function ownsDefaultRule(cluster: Cluster): boolean {
  const written = cluster.placement?.ruleFiles.flatMap(({ isDump, rules }) => (isDump ? [] : rules)) ?? [];
  const set = written.length === 0 ? undefined : writtenRules(cluster);
  return (
    set !== undefined && (written.some(({ rule }) => isDefaultRule(rule)) || !set.rules.some(isDefaultRule))
  );
}

/** Returns true if placement rules decide the copies before or after a change that does not switch them off. */
export function followsRules({ before, after }: Difference): boolean {
  return ownsDefaultRule(after) || (ownsDefaultRule(before) && writtenRules(after) !== undefined);
}
