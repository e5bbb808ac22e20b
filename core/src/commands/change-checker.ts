/**
 * Lets the planner of the `change` command parse and check each state that a cluster passes through during a change.
 * A change has two sides: today's cluster and the wanted cluster.
 */

import type { Checker } from '../answers/change/judge/files';
import type { ChangeSide, Sides } from '../answers/change/sides';
import type { Cluster } from '../input/cluster/cluster';
import { catalogue } from '../rules/catalogue';
import { runRulesOn } from '../rules/run';
import { withPlanApplied } from '../workspace/plans';
import { openWorkspace } from '../workspace/workspace';

/**
 * Matches the codes of the rules that depend only on the topology or the manifests. Most rules on labels, replicas and
 * placement are left out, because they need the live state of PD and TiDB. The actions and `survive` cover those topics
 * instead.
 */
const fileErrorCodes =
  /^(?:tiup|k8s|config|tikv|resources)\/|^tiflash\/(?!replicas-exceed-nodes)|^pd\/\w+-majority|^labels\/machine-split/;

/** Matches the warnings that are as serious as errors: a machine runs out of memory, or a setting is ignored. */
const seriousWarningCodes =
  /^(?:resources\/(?:block-caches|cache-beyond-limit|memory-on-machine|usage-limit)|k8s\/block-cache|config\/(?:removed|not-yet))$/;

/** Returns the functions that parse the text of a state into a cluster, and that list the findings on that cluster. */
export function checkerOf({ today, wanted }: Sides): Checker {
  const rules = catalogue.filter(
    ({ code, severity }) =>
      seriousWarningCodes.test(code) || (severity === 'error' && fileErrorCodes.test(code)),
  );
  return {
    read: (text, versionOfState) => {
      // `shown` has the node states from pasted output, and `tenants` the other clusters on the same machines. The
      // text describes neither, so both are taken from today's cluster.
      const { kubernetes, name, version, shown, tenants } = today.cluster;
      const { clusters } = openWorkspace([{ path: 'topology.yaml', text }]);
      const cluster = clusters.find((one) => one.name === name) ?? clusters[0];
      return (
        cluster && {
          ...withPlannedHardware(cluster, today, wanted),
          // A manifest states its own version, and a topology does not.
          version: kubernetes === undefined ? { ...version, value: versionOfState } : cluster.version,
          shown,
          ...(tenants && { tenants }),
        }
      );
    },
    findings: (cluster) =>
      runRulesOn(cluster, { clusters: [cluster], plan: today.plan }, rules).filter(
        ({ code, severity }) =>
          severity === 'error' || (severity === 'warning' && seriousWarningCodes.test(code)),
      ),
  };
}

/**
 * Adds the hardware from the plans. The machines that stay get it from the wanted plan, and the machines that are
 * removed get it from today's plan.
 */
function withPlannedHardware(cluster: Cluster, today: ChangeSide, wanted: ChangeSide): Cluster {
  const withPlanOf = ({ plan }: ChangeSide) =>
    plan === undefined ? cluster : withPlanApplied(cluster, plan);
  const [withTodaysPlan, withWantedPlan] = [withPlanOf(today), withPlanOf(wanted)];
  const stayingHosts = new Set(wanted.cluster.instances.map(({ host }) => host?.value));
  const instances = withWantedPlan.instances.map((one, index) =>
    stayingHosts.has(one.host?.value) ? one : (withTodaysPlan.instances[index] ?? one),
  );
  return { ...withWantedPlan, instances };
}
