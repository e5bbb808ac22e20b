/** The edit `add [N] ROLE [zone=Z]`: N more machines like the present ones. */

import { advisedShapes, type NodeShape } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { setPath } from '../../base/text/edit/edit';
import { volumeClassesOf } from '../../input/formats/operator/volume-kind';
import type { Component } from '../../model/results/resource';
import { componentNames, componentOf, instancesOf } from '../../model/sizing/components';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { kubernetesSize } from '../what-if/sizes';
import { type EditLocation, nodesIn, readPlace } from './locations';
import { adding, chosenMachines, podZoneRefusal } from './machines';
import { changed } from './steps';
import { alreadyOnS3 } from './tiflash-s3';

const messages = {
  needsBucket: tr(
    'The first {name} needs the settings of an S3 bucket.<cli> The edit `tiflash-s3` writes them, and further nodes can then be added.</cli>',
  ),
  countLast: tr(
    'The count comes first, as in `add {number} {component}`. To create a zone with that name, write `zone={number}`.',
  ),
  firstPods: tr('The manifests have no {name} that new Pods could copy. Write its section first.'),
};

/**
 * Refuses `add tikv 3`, unless a zone has that name. It is for an edit that has just been typed, because a stored
 * alternative may have created its zone in this way.
 */
export function misplacedCount(
  proposal: Proposal,
  edit: { readonly component: Component; readonly place?: string },
) {
  if (edit.place === undefined || !/^\d+$/.test(edit.place)) return undefined;
  const place = readPlace(descriptionOf(proposal), edit.place);
  return place.ok && nodesIn(descriptionOf(proposal), place.result).length > 0
    ? undefined
    : refused(messages.countLast, { number: edit.place, component: edit.component });
}

/** `shape` is the hardware of a component's first Pods. By default, they request the advised one. */
export function add(
  proposal: Proposal,
  count: number,
  component: Component,
  placeText: string | undefined,
  shape?: NodeShape,
): Result<Proposal> {
  const { cluster } = proposal;
  const name = componentNames[component];
  const isFirst = instancesOf(cluster, component).length === 0;
  if (isFirst && component.startsWith('tiflash-')) return refused(messages.needsBucket, { name });
  if (isFirst && component === 'tiflash' && cluster.instances.some(({ role }) => role === 'tiflash'))
    return refused(alreadyOnS3);
  const place: Result<EditLocation> =
    placeText === undefined ? { ok: true, result: {} } : readPlace(descriptionOf(proposal), placeText);
  if (cluster.kubernetes === undefined)
    return place.ok ? adding(chosenMachines(proposal, count, component, place.result))(proposal) : place;
  if (!place.ok) return podZoneRefusal;
  const after = isFirst
    ? withFirstPods(proposal, count, component, shape)
    : adding(chosenMachines(proposal, count, component, place.result))(proposal);
  if (placeText === undefined) return after;
  // Pods go to a chosen zone only if a set of Pods is bound to it.
  const countIn = (one: Proposal) =>
    nodesIn(descriptionOf(one), place.result).filter((node) => componentOf(node) === component).length;
  return !after.ok || countIn(after.result) >= countIn(proposal) + count ? after : podZoneRefusal;
}

/** Writes the section of a TidbCluster for a component that it lacks. Its volumes get TiKV's storage class. */
function withFirstPods(
  proposal: Proposal,
  count: number,
  component: Component,
  shape?: NodeShape,
): Result<Proposal> {
  const { cluster } = proposal;
  const sets = cluster.kubernetes?.podSets ?? [];
  const emptySet = sets.find(({ role }) => role === component);
  if (emptySet !== undefined)
    return changed(proposal, {
      edits: setPath(cluster.kind === 'operator-v2' ? emptySet.spec : emptySet.pods, ['replicas'], count),
    });
  const spec = cluster.kind === 'tidbcluster' ? sets[0]?.spec : undefined;
  if (spec === undefined || (component !== 'tiflash' && component !== 'ticdc' && component !== 'tidb'))
    return refused(messages.firstPods, { name: componentNames[component] });
  const { cpuCores, memoryBytes } = shape ?? advisedShapes.physical[component];
  const resources = { cpu: String(cpuCores), memory: kubernetesSize(memoryBytes) };
  const { shapes } = descriptionOf(proposal).demand.subject;
  const storage = kubernetesSize(
    shape?.diskBytes ?? shapes.tikv.diskBytes ?? advisedShapes.physical.tiflash.diskBytes,
  );
  const [storageClass] = sets.filter(({ role }) => role === 'tikv').flatMap(volumeClassesOf);
  const claim = {
    resources: { requests: { storage } },
    ...(storageClass && { storageClassName: storageClass.text }),
  };
  return changed(proposal, {
    edits: setPath(spec, [component], {
      baseImage: `pingcap/${component}`,
      replicas: count,
      requests: resources,
      limits: resources,
      ...(component === 'tiflash' && { storageClaims: [claim] }),
      config: {},
    }),
  });
}
