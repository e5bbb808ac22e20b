/** Runs `check` on the topology or the manifests as the deployer would have them between two steps of a change. */

import { cached } from '../../../base/collections/maps';
import { once } from '../../../base/collections/remembered';
import type { Finding } from '../../../base/findings/finding';
import { message, tr } from '../../../base/messages/message';
import { booleanOf } from '../../../base/text/tree/scalar';
import { asScalar } from '../../../base/text/tree/walk';
import { abandonedStores } from '../../../input/cluster/as-running';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { componentMaps } from '../../../input/config/component-maps';
import { findPath } from '../../../input/formats/keys';
import type { ClusterState } from '../../actions/action';
import { topologyText } from '../../actions/stored-topology';
import type { Runbook } from '../runbook';
import { type Flaw, harms } from './flaw';

/** The readers and rules of `check`. They are passed in because this layer cannot import them. */
export interface Checker {
  /**
   * Parses a topology or manifests into a cluster, with the hardware from today's plan and the wanted plan. `version`
   * applies only to a topology, because manifests state their own.
   */
  readonly read: (text: string, version: string) => Cluster | undefined;
  /** Returns the errors of a cluster, and the warnings that a step must not introduce. */
  readonly findings: (cluster: Cluster) => readonly Finding[];
}

const noPump = tr('TiDB does not start with binlog.enable while there is no Pump.');

/** Matches the rule families whose errors mirror the validation in TiUP and in the servers. */
const validationCodes = /^(?:tiup|config)\//;

/**
 * Returns the findings of a file that cannot show that some of its nodes are gone. Those nodes still block their ports
 * and folders, but take no memory.
 */
export function findingsBeside(gone: readonly Instance[], cluster: Cluster, findings: Checker['findings']) {
  const isAboutResources = ({ code }: Finding) => code.startsWith('resources/');
  const all = findings(cluster);
  const instances = cluster.instances.filter(({ id }) => gone.every((one) => one.id !== id));
  if (instances.length === cluster.instances.length || !all.some(isAboutResources)) return all;
  return [
    ...all.filter((one) => !isAboutResources(one)),
    ...findings({ ...cluster, instances }).filter(isAboutResources),
  ];
}

/** Returns the topology or the manifests of a state as the text of a file. */
export function storedText({ described, topology, objects }: ClusterState): string {
  return described.isKubernetes
    ? [...objects.values()].map((object) => JSON.stringify(object)).join('\n---\n')
    : topologyText(topology);
}

/**
 * Returns two functions that take a state. `flawsOf` lists the flaws in the state's files, except flaws that also exist
 * before or after the change. `nodesOf` returns the ids of the state's nodes, except nodes that are leaving.
 */
export function filesJudge({ sides, start, difference }: Runbook, { read, findings }: Checker) {
  const { isKubernetes } = start.described;
  const analysisCache = new Map<string, { cluster: () => Cluster | undefined; flaws: () => Flaw[] }>();
  const analysisOf = (state: ClusterState) => {
    const [text, version] = [storedText(state), state.described.version];
    return cached(analysisCache, version + text, () => {
      const cluster = once(() => read(text, version));
      return { cluster, flaws: once(() => flawsIn(cluster())) };
    });
  };
  const gone = [
    ...abandonedStores(sides.today.cluster),
    ...difference.removed.filter(({ id }) => start.dead.has(id)),
  ];
  const flawsIn = (cluster: Cluster | undefined) =>
    cluster === undefined
      ? []
      : [...findingsBeside(gone, cluster, findings).map(flawOf), ...binlogFlaws(cluster)];
  const startAnalysis = once(() => analysisOf(start));
  const flawsAtEnds = once(() => [...startAnalysis().flaws(), ...flawsIn(sides.wanted.cluster)]);
  // A flaw is new unless it is at least as bad in today's cluster or in the wanted cluster. Two values say how bad it
  // is. `harm` is its severity (`harms` lists the mildest first). `share` applies to oversized block caches: it is the
  // percentage of memory that they take.
  const isNew = ({ key, harm, share = 0 }: Flaw) =>
    !flawsAtEnds().some(
      (known) =>
        known.key === key && harms.indexOf(known.harm) >= harms.indexOf(harm) && (known.share ?? 0) >= share,
    );
  return {
    flawsOf: (state: ClusterState): Flaw[] => {
      const analysis = analysisOf(state);
      return analysis === startAnalysis() ? [] : analysis.flaws().filter(isNew);
    },
    nodesOf: (state: ClusterState): Set<string> => {
      const { servers, leaving } = state.topology;
      const instances = isKubernetes ? (analysisOf(state).cluster()?.instances ?? []) : [...servers.values()];
      return new Set(instances.flatMap(({ id }) => (leaving.has(id) ? [] : id)));
    },
  };
}

function flawOf({ code, severity, message: why }: Finding): Flaw {
  const { key, share } = why.args;
  return {
    key: typeof key === 'string' ? `${code} ${key}` : code,
    harm: severity !== 'error' ? 'warning' : validationCodes.test(code) ? 'refused' : 'error',
    why,
    ...(typeof share === 'number' && { share }),
  };
}

/** Reports binlog without a Pump. `check` has no such rule, since a finished topology may use a Pump deployed separately. */
function binlogFlaws(cluster: Cluster): Flaw[] {
  const writesBinlog = componentMaps(cluster, 'tidb').some((map) =>
    booleanOf(asScalar(findPath(map, 'binlog.enable')?.value)?.text),
  );
  return writesBinlog && cluster.instances.every(({ role }) => role !== 'pump')
    ? [{ key: 'binlog.enable', harm: 'refused', why: message(noPump) }]
    : [];
}
