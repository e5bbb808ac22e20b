/** Reports downgrades, side effects of upgrades, and larger requests of Pods that have local volumes. */

import { atLeast, parseVersion, type Version } from '../../../../base/facts/versions';
import type { Finding } from '../../../../base/findings/finding';
import { tr } from '../../../../base/messages/message';
import type { MapNode, ScalarNode } from '../../../../base/text/tree/node';
import { sourceOf } from '../../../../base/text/tree/place';
import { asScalar, find, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import type { Container } from '../../../cluster/pod-set';
import { components } from '../../../schemas/operator/tidb-cluster';
import { findPath } from '../../keys';
import { configTree } from '../config/config';
import { podSpec } from '../group';
import { risk } from '../problem';
import { componentContainer, dataVolume, groupContainer, isLocalClass, quantityOf } from '../resources';
import { componentOf, textOf } from '../validate/component';

const messages = {
  downgrade: tr(
    '{text} is older than {before}, which runs now. PD accepts no store that is older than the cluster, and the data cannot go back. Stay at {before}, or restore a backup into a new cluster.',
  ),
  unsupported: tr(
    '{text} is older than {before}, which runs now. TiDB does not support going back, not even by a patch release, and nobody tests it. Stay at {before}.',
  ),
  regionSize: tr(
    'From {before} to {text}: TiKV splits Regions at 256 MiB since v8.4, not at 96, and PD goes on merging only those below 20 MiB. Set coprocessor.region-split-size to 96MiB to keep it, or max-merge-region-size to 54 with pd-ctl.',
  ),
  local: tr(
    '{name} asks for more {what}, from {before} to {text}, and its volumes look local ({class}): each Pod can only return to its own Node, and stays Pending where that has not so much left. Look at the Nodes first.',
  ),
};

/** The fields of a TidbCluster's component or of a group that this file compares. */
interface Part {
  readonly name: string;
  /** The component's key in a TidbCluster, such as `tikv`. */
  readonly component: string;
  readonly version: ScalarNode | undefined;
  readonly pods: MapNode;
  readonly storageClass: string | undefined;
  readonly container: Container;
}

/** Returns the findings for two states of one object, which is a TidbCluster or a group. */
export function compareVersions(root: MapNode, old: MapNode): Finding[] {
  const before = new Map(partsOf(old).map((part) => [part.name, part]));
  const pairs = partsOf(root).flatMap((now) => {
    const was = before.get(now.name);
    return was === undefined ? [] : [[now, was] as const];
  });
  return [
    ...stepsOf(pairs).flatMap(([now, was]) => downgrade(now, was)),
    ...pairs.flatMap(([now, was]) => [...regionSize(now, was), ...moreOnLocal(now, was)]),
  ];
}

function partsOf(root: MapNode): Part[] {
  const spec = mapAt(root, 'spec');
  const pods = podSpec(root);
  if (textOf(root, 'kind') !== 'TidbCluster') return pods === undefined ? [] : [groupPart(root, pods)];
  return components.flatMap(({ key }): Part[] => {
    const map = componentOf(spec, key)?.map;
    if (map === undefined) return [];
    return [
      {
        name: key,
        component: key,
        version: asScalar((find(map, 'version') ?? find(spec, 'version'))?.value),
        pods: map,
        storageClass: textOf(map, 'storageClassName') ?? textOf(spec, 'storageClassName'),
        container: componentContainer(map, key),
      },
    ];
  });
}

function groupPart(root: MapNode, pods: MapNode): Part {
  const name = textOf(mapAt(root, 'metadata'), 'name') ?? '';
  const kind = textOf(root, 'kind') ?? '';
  const component = kind.replace(/Group$/, '').toLowerCase();
  return {
    name: `${kind} ${name}`,
    component,
    version: scalarAt(pods, 'version'),
    pods,
    storageClass: textOf(dataVolume(pods), 'storageClassName'),
    container: groupContainer(pods, component),
  };
}

type Step = readonly [now: Part, was: Part];

/**
 * The components that are checked for downgrades, with the most critical data last. The others have independent
 * versions.
 */
const holders = ['tidb', 'pd', 'tiflash', 'tikv'];
const stores = ['tikv', 'tiflash'];

/** Returns one step for each version scalar in the file, because components may share one. */
function stepsOf(pairs: readonly Step[]): Step[] {
  const held = pairs
    .filter(([now]) => holders.includes(now.component))
    .sort(([one], [other]) => holders.indexOf(one.component) - holders.indexOf(other.component));
  return [...new Map(held.map((step) => [step[0].version, step])).values()];
}

function downgrade({ component, version: now }: Part, { version: was }: Part): Finding[] {
  const [to, from] = [numbersOf(now), numbersOf(was)];
  if (now === undefined || was === undefined || to === undefined || from === undefined) return [];
  if (atLeast(now.text, was.text)) return [];
  const isPatch = to.major === from.major && to.minor === from.minor;
  const args = { text: now.text, before: was.text };
  if (isPatch || !stores.includes(component)) return [risk('k8s/downgrade', now, messages.unsupported, args)];
  return [risk('k8s/downgrade', now, messages.downgrade, args, 'error')];
}

/** Parses a version. Returns undefined for a template or a tag such as `latest`. */
function numbersOf(version: ScalarNode | undefined): Version | undefined {
  return version === undefined || version.template ? undefined : parseVersion(version.text);
}

function regionSize({ component, version: now, pods }: Part, { version: was }: Part): Finding[] {
  if (component !== 'tikv' || now === undefined || was === undefined) return [];
  if (numbersOf(now) === undefined || numbersOf(was) === undefined) return [];
  if (!atLeast(now.text, 'v8.4.0') || atLeast(was.text, 'v8.4.0')) return [];
  const config = configTree(find(pods, 'config')?.value);
  if (findPath(config, 'coprocessor.region-split-size') !== undefined) return [];
  const args = { text: now.text, before: was.text };
  return [risk('k8s/region-size-grows', now, messages.regionSize, args, 'information')];
}

function moreOnLocal(now: Part, was: Part): Finding[] {
  const { storageClass, name } = now;
  if (storageClass === undefined || !isLocalClass(storageClass)) return [];
  for (const what of ['cpu', 'memory'] as const) {
    // Kubernetes uses the limit as the request if there is no request.
    const [wanted, before] = [now, was].map(({ container: { requests, limits } }) =>
      quantityOf(requests[what] ?? limits[what]),
    );
    const [at, old] = [wanted?.at, before?.at];
    if (wanted === undefined || at === undefined || before === undefined || old === undefined) continue;
    if (wanted.value <= before.value) continue;

    const args = { name, what, class: storageClass, text: sourceOf(at), before: sourceOf(old) };
    return [risk('k8s/local-asks-more', at, messages.local, args, 'information')];
  }
  return [];
}
