/** Checks the configuration files of single servers, such as `tikv.toml` beside `pd.toml`. */

import { groupBy } from '../base/collections/maps';
import type { Finding } from '../base/findings/finding';
import { clusterOfServers } from '../input/formats/server-config';
import type { Rule } from '../rules/rule';
import { runRulesOn } from '../rules/run';
import { folderOf } from '../workspace/paths';
import { type VersionOptions, versioned, type Workspace } from '../workspace/workspace';

/** Matches the rules that need only the servers' settings. No deployer overrides any of them here. */
const ownSettings =
  /^(?:config\/(?!set-by-deployer|bootstrap-only)|labels\/|pd\/|tikv\/|tiflash\/(?:mode|s3-)|versions\/not-known|replicas\/invalid)/;

/** These rules skip a part of a cluster, but they need no more than all of PD's settings. */
const withPdSettings = ['labels/isolation-level-unknown', 'labels/unknown-key', 'replicas/even'];

/** Returns the findings on the servers' files. The files of one folder count as one cluster. */
export function serverConfigFindings(
  workspace: Workspace,
  options: VersionOptions,
  rules: readonly Rule[],
): Finding[] {
  const files = workspace.files.flatMap(({ parsed, read: { server } }) => (server ? { parsed, server } : []));
  return [...groupBy(files, ({ parsed }) => folderOf(parsed.path)).values()].flatMap((ofFolder) => {
    const cluster = versioned(clusterOfServers(ofFolder), workspace, options);
    const hasPd = cluster.instances.some(({ role }) => role === 'pd');
    const chosen = rules.flatMap((rule) =>
      hasPd && withPdSettings.includes(rule.code)
        ? { ...rule, onFragments: true as const }
        : ownSettings.test(rule.code)
          ? rule
          : [],
    );
    return runRulesOn(cluster, { clusters: [cluster] }, chosen);
  });
}
