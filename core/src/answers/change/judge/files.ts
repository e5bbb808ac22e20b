/** What `check` finds in the topology or the manifests that a state has stored. */

import { cached } from '../../../base/collections/maps';
import { once } from '../../../base/collections/remembered';
import type { Finding } from '../../../base/findings/finding';
import { message, tr } from '../../../base/messages/message';
import { booleanOf } from '../../../base/text/tree/scalar';
import { asScalar } from '../../../base/text/tree/walk';
import type { Cluster } from '../../../input/cluster/cluster';
import { componentMaps } from '../../../input/config/component-maps';
import { findPath } from '../../../input/formats/keys';
import type { ClusterState } from '../../actions/action';
import { topologyText } from '../../actions/stored-topology';
import type { Runbook } from '../runbook';
import { type Flaw, harms } from './flaw';

/** The readers and the rules, which this layer cannot import. */
export interface Checker {
  /** The cluster of a topology or of manifests, on the machines of both plans. Manifests have their own version. */
  readonly read: (text: string, version: string) => Cluster | undefined;
  /** The errors of a cluster, and the warnings that a step must not bring. */
  readonly findings: (cluster: Cluster) => readonly Finding[];
}

const noPump = tr('TiDB does not start with binlog.enable while there is no Pump.');

/** The errors of these families are the validation of TiUP and of the servers. */
const validation = /^(?:tiup|config)\//;

/** The topology or the manifests of a state, as a file. */
export function storedText({ cluster, topology, objects }: ClusterState): string {
  return cluster.isKubernetes
    ? [...objects.values()].map((object) => JSON.stringify(object)).join('\n---\n')
    : topologyText(topology);
}

/** `nodesOf`: the ids of the nodes that serve. */
export function filesJudge({ sides, start }: Runbook, { read, findings }: Checker) {
  const { isKubernetes } = start.cluster;
  const known = new Map<string, { cluster: () => Cluster | undefined; flaws: () => Flaw[] }>();
  const stored = (state: ClusterState) => {
    const [text, version] = [storedText(state), state.cluster.version];
    return cached(known, version + text, () => {
      const cluster = once(() => read(text, version));
      return { cluster, flaws: once(() => flawsIn(cluster())) };
    });
  };
  const flawsIn = (cluster: Cluster | undefined) =>
    cluster === undefined ? [] : [...findings(cluster).map(flawOf), ...binlogFlaws(cluster)];
  const first = once(() => stored(start));
  const atEnds = once(() => [...first().flaws(), ...flawsIn(sides.wanted.cluster)]);
  const isNew = ({ key, harm, share = 0 }: Flaw) =>
    !atEnds().some(
      (one) => one.key === key && harms.indexOf(one.harm) >= harms.indexOf(harm) && (one.share ?? 0) >= share,
    );
  return {
    flawsOf: (state: ClusterState): Flaw[] => {
      const files = stored(state);
      return files === first() ? [] : files.flaws().filter(isNew);
    },
    nodesOf: (state: ClusterState): Set<string> => {
      const { servers, leaving } = state.topology;
      const all = isKubernetes ? (stored(state).cluster()?.instances ?? []) : [...servers.values()];
      return new Set(all.flatMap(({ id }) => (leaving.has(id) ? [] : id)));
    },
  };
}

function flawOf({ code, severity, message: why }: Finding): Flaw {
  const { key, share } = why.args;
  return {
    key: typeof key === 'string' ? `${code} ${key}` : code,
    harm: severity !== 'error' ? 'warning' : validation.test(code) ? 'refused' : 'error',
    why,
    ...(typeof share === 'number' && { share }),
  };
}

/** No rule of `check`, because the Pump of a finished topology may be deployed apart from it. */
function binlogFlaws(cluster: Cluster): Flaw[] {
  const writes = componentMaps(cluster, 'tidb').some((map) =>
    booleanOf(asScalar(findPath(map, 'binlog.enable')?.value)?.text),
  );
  return writes && cluster.instances.every(({ role }) => role !== 'pump')
    ? [{ key: 'binlog.enable', harm: 'refused', why: message(noPump) }]
    : [];
}
