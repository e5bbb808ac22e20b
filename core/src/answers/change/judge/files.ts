/** Runs `check` on the topology or the manifests that are stored in an intermediate state of a change. */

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

/** The readers and rules of `check`. They are passed in because this layer cannot import them. */
export interface Checker {
  /** Reads a topology or manifests into a cluster on the machines of both plans. Manifests state their own version. */
  readonly read: (text: string, version: string) => Cluster | undefined;
  /** Returns the errors of a cluster, and the warnings that a step must not introduce. */
  readonly findings: (cluster: Cluster) => readonly Finding[];
}

const noPump = tr('TiDB does not start with binlog.enable while there is no Pump.');

/** Matches the rule families whose errors mirror the validation in TiUP and in the servers. */
const validation = /^(?:tiup|config)\//;

/** Returns the topology or the manifests of a state as the text of a file. */
export function storedText({ cluster, topology, objects }: ClusterState): string {
  return cluster.isKubernetes
    ? [...objects.values()].map((object) => JSON.stringify(object)).join('\n---\n')
    : topologyText(topology);
}

/** Returns two functions of a state: `flawsOf` lists the new flaws of its files, `nodesOf` the ids of its serving nodes. */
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

/** Reports binlog without a Pump. `check` has no such rule, since a finished topology may use a Pump deployed separately. */
function binlogFlaws(cluster: Cluster): Flaw[] {
  const writes = componentMaps(cluster, 'tidb').some((map) =>
    booleanOf(asScalar(findPath(map, 'binlog.enable')?.value)?.text),
  );
  return writes && cluster.instances.every(({ role }) => role !== 'pump')
    ? [{ key: 'binlog.enable', harm: 'refused', why: message(noPump) }]
    : [];
}
