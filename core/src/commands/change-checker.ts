/** Gives the change planner a way to read and check the intermediate states of a change. */

import type { Checker } from '../answers/change/judge/files';
import type { Side, Sides } from '../answers/change/sides';
import type { Cluster } from '../input/cluster/cluster';
import { catalogue } from '../rules/catalogue';
import { runRulesOn } from '../rules/run';
import { plannedBy } from '../workspace/plans';
import { openWorkspace } from '../workspace/workspace';

/**
 * The codes whose errors depend only on the deployer's files. Most rules on labels, replicas and placement depend on
 * the current state of PD and TiDB, so the actions and `survive` judge those instead.
 */
const ofFiles =
  /^(?:tiup|k8s|config|tikv|resources)\/|^tiflash\/(?!replicas-exceed-nodes)|^pd\/\w+-majority|^labels\/machine-split/;

/** The codes whose warnings count as well, because a machine runs out of memory or a setting is ignored. */
const withWarnings =
  /^(?:resources\/(?:block-caches|cache-beyond-limit|memory-on-machine|usage-limit)|k8s\/block-cache|config\/(?:removed|not-yet))$/;

/** Returns a checker that reads and checks a state, with the hardware from the plans of both sides. */
export function checkerOf({ today, wanted }: Sides): Checker {
  const rules = catalogue.filter(
    ({ code, severity }) => withWarnings.test(code) || (severity === 'error' && ofFiles.test(code)),
  );
  return {
    read: (text, value) => {
      const { kubernetes, name, version, shown, tenants } = today.cluster;
      const { clusters } = openWorkspace([{ path: 'topology.yaml', text }]);
      const cluster = clusters.find((one) => one.name === name) ?? clusters[0];
      return (
        cluster && {
          ...onMachines(cluster, today, wanted),
          version: kubernetes === undefined ? { ...version, value } : cluster.version,
          shown,
          ...(tenants && { tenants }),
        }
      );
    },
    findings: (cluster) =>
      runRulesOn(cluster, { clusters: [cluster], plan: today.plan }, rules).filter(
        ({ code, severity }) => severity === 'error' || (severity === 'warning' && withWarnings.test(code)),
      ),
  };
}

/** Adds hardware to the cluster: from today's plan for machines that leave, and from the wanted plan otherwise. */
function onMachines(cluster: Cluster, today: Side, wanted: Side): Cluster {
  const planned = ({ plan }: Side) => (plan === undefined ? cluster : plannedBy(cluster, plan));
  const [old, now] = [planned(today), planned(wanted)];
  const staying = new Set(wanted.cluster.instances.map(({ host }) => host?.value));
  const instances = now.instances.map((one, at) =>
    staying.has(one.host?.value) ? one : (old.instances[at] ?? one),
  );
  return { ...now, instances };
}
