/**
 * Reports ports that are used twice on one host. That includes the ports of the exporters, the two monitoring agents
 * that TiUP runs on every machine.
 */

import { rememberedEach } from '../../base/collections/remembered';
import type { Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { find, mapAt } from '../../base/text/tree/walk';
import type { Label } from '../../input/cluster/label';
import { rankOf } from '../../input/cluster/level-names';
import {
  conflictCandidates,
  type EffectiveInstance,
  type EffectiveTopology,
  hostOf,
  idOf,
  numberOf,
  placeOf,
} from '../../input/formats/tiup/effective';
import { readLabels } from '../../input/formats/tiup/labels';
import { monitored } from '../../input/schemas/tiup/map-sections';
import { choiceFix, related } from '../messages';
import type { Rule, Violation } from '../rule';
import { freePortFixer, type UsedPort } from './free-port';
import { onTopology } from './instances';

const messages = {
  conflict: tr(
    'Port {port} of {host} is used twice: {field} of this {section} entry and {other} of {owner}. TiUP refuses the file. Give one of them a free port.',
  ),
  twice: tr(
    '{owner} is listed twice. TiUP refuses the file. Correct the address, or give a second instance on this machine its own ports.',
  ),
  deployed: tr(
    '{owner} is in the cluster already, so TiUP refuses the file. Take it out of this file. For a second instance on that machine, give it its own ports.',
  ),
  ngPort: tr(
    'ng_port counts as {port} for both Prometheus of {host}: TiUP compares it like any port, even where it is not set or off, and refuses the file. Give each an “ng_port” of its own.',
  ),
  exporter: tr(
    'Port {port} of {host} is used twice: {field} of this {section} entry and {other} of “monitored”, which TiUP runs on every machine. TiUP refuses the file. Give one of them a free port.',
  ),
  exporters: tr(
    '{field} and {other} are both {port}, on every machine of the cluster. TiUP refuses the file. Give one of them a free port.',
  ),
  ownPorts: tr('Give this second instance free ports'),
  other: tr('{field} {port} is used here'),
} as const;

/** The port of an exporter, with its field in the `monitored` section. */
interface Exporter {
  readonly field: string;
  readonly port: number;
  /** The place at which the port is written. Undefined for a default. */
  readonly at: Place | undefined;
}

/** Reports two processes with one address and port, including default ports. As in TiUP, addresses are compared as text. */
export const portConflict: Rule = {
  code: 'tiup/port-conflict',
  severity: 'error',
  title: tr('Two processes of one machine take the same port'),
  onFragments: true,
  varyingArgs: ['host', 'owner'],
  check: onTopology(function* (topology) {
    const firstUseByKey = new Map<string, UsedPort>();
    const freePortFix = freePortFixer(topology);
    const exporters = exportersOf(topology);
    const cacheKey = exporters.map(({ port }) => port).join('\n');
    const haveDistinctPorts = mapCached(topology.instances, cacheKey, (instance) =>
      hasDistinctPorts(instance, exporters),
    );
    // Check only the instances that share a host, or whose ports clash with each other or with an exporter.
    for (const instance of conflictCandidates(topology.instances, haveDistinctPorts)) {
      const host = hostOf(instance);
      if (host === '') continue;
      const clashes: Clash[] = [];
      for (const usedPort of portsOf(instance)) {
        const first = firstUseByKey.get(`${host} ${usedPort.port}`);
        if (first === undefined) firstUseByKey.set(`${host} ${usedPort.port}`, usedPort);
        else clashes.push({ later: usedPort, first, fixes: freePortFix(usedPort) });
      }
      // If the instance is listed twice, all its clashes with the original entry become one finding.
      const duplicateEntryClash = clashes.find(isDuplicateEntry);
      const clashesWithOriginal = clashes.filter(
        ({ first }) => first.instance === duplicateEntryClash?.first.instance,
      );
      if (duplicateEntryClash !== undefined)
        yield duplicateEntryViolation(duplicateEntryClash, clashesWithOriginal);
      for (const clash of clashes) {
        if (!clashesWithOriginal.includes(clash))
          yield { ...conflictViolation(clash.later, clash.first), fixes: clash.fixes };
      }
    }
    yield* conflictsAmongExporters(exporters, topology);
    for (const usedPort of firstUseByKey.values()) {
      const exporter = exporters.find(({ port }) => port === usedPort.port);
      if (exporter !== undefined)
        yield { ...exporterConflictViolation(usedPort, exporter), fixes: freePortFix(usedPort) };
    }
  }),
};

/** Two uses of one port. `first` comes earlier in the file, and the fixes move `later` to a free port. */
interface Clash {
  readonly later: UsedPort;
  readonly first: UsedPort;
  readonly fixes: readonly Fix[];
}

/** Returns true if two entries of one section have the same address and main port. */
function isDuplicateEntry({ later, first }: Clash): boolean {
  const { section } = later.instance;
  const isSibling = first.instance !== later.instance && first.instance.section === section;
  return isSibling && later.field === section.mainPort && first.field === section.mainPort;
}

/**
 * Returns one violation for all ports of an entry that is listed twice. If the two entries have different location
 * labels, the duplicate was meant for another machine, so new ports are not offered as a fix.
 */
function duplicateEntryViolation({ later, first }: Clash, clashes: readonly Clash[]): Violation {
  const [laterLabels, firstLabels] = [later, first].map(({ instance }) => labelsOf(instance));
  const isLocationKey = (key: string) => rankOf(key) !== undefined;
  const hasOtherLocation = laterLabels?.some(({ key, value }) =>
    firstLabels?.some((label) => label.key === key && label.value !== value && isLocationKey(key)),
  );
  // A scale-out file lists only new nodes, so the entry is more likely left over from an earlier scale-out.
  const pathOf = ({ node }: EffectiveInstance) => node.block.path;
  if (pathOf(later.instance) !== pathOf(first.instance))
    return { ...conflictViolation(later, first), template: messages.deployed };
  const edits = clashes.flatMap(({ fixes }) => fixes[0]?.edits ?? []);
  const canFix = !hasOtherLocation && clashes.every(({ fixes }) => fixes.length > 0);
  const fixes = canFix ? choiceFix(messages.ownPorts, {}, edits) : [];
  return { ...conflictViolation(later, first), template: messages.twice, fixes };
}

function labelsOf({ node }: EffectiveInstance): readonly Label[] {
  return ['config', 'learner_config'].flatMap((configKey) =>
    ['server.labels', 'labels'].flatMap((path) => readLabels(mapAt(node, configKey), path, 'config')),
  );
}

function portsOf(instance: EffectiveInstance): readonly UsedPort[] {
  const usedPorts = instance.section.ports.map((field) => {
    return { instance, field, port: numberOf(instance.values, field) };
  });
  // An unreadable port is 0 and is ignored. Prometheus's `ng_port` is kept, because TiUP compares it even at 0.
  return usedPorts.filter(({ field, port }) => port !== 0 || field === 'ng_port');
}

/** Returns true if the ports of an instance differ from one another and from the exporters' ports. */
function hasDistinctPorts(instance: EffectiveInstance, exporters: readonly Exporter[]): boolean {
  const ports = [...portsOf(instance), ...exporters].map(({ port }) => port);
  return new Set(ports).size === ports.length;
}

/** Works like `instances.map`, with a cache. The cache key must cover every input of the callback except the instance. */
const mapCached = rememberedEach<EffectiveInstance, boolean>();

function conflictViolation(later: UsedPort, first: UsedPort): Violation {
  const { instance, field, port } = later;
  return {
    at: placeOf(instance, field),
    // Only `ng_port` can clash without a real port number.
    template: port <= 0 ? messages.ngPort : messages.conflict,
    args: {
      host: hostOf(instance),
      section: instance.section.name,
      port,
      field,
      other: first.field,
      owner: `${first.instance.section.name} ${idOf(first.instance)}`,
    },
    related: [related(placeOf(first.instance, first.field), messages.other, { field: first.field, port })],
  };
}

function exporterConflictViolation({ instance, field, port }: UsedPort, exporter: Exporter): Violation {
  const args = { host: hostOf(instance), section: instance.section.name, port, field, other: exporter.field };
  const relatedArgs = { field: exporter.field, port };
  return {
    at: placeOf(instance, field),
    template: messages.exporter,
    args,
    related: [related(exporter.at, messages.other, relatedArgs)],
  };
}

function exportersOf({ root, monitored: values }: EffectiveTopology): Exporter[] {
  const map = mapAt(root, 'monitored');
  return monitored.fields
    .filter(({ type }) => type === 'port')
    .map(({ name }) => ({ field: name, port: numberOf(values, name), at: find(map, name)?.value }));
}

/** Reports a clash between the two exporters, once for the cluster. */
function* conflictsAmongExporters(
  [first, second]: readonly Exporter[],
  topology: EffectiveTopology,
): Iterable<Violation> {
  if (first === undefined || second === undefined || first.port !== second.port) return;
  if (topology.instances.length === 0 || first.port === 0) return;
  const [at, relatedAt] = second.at === undefined ? [first.at, undefined] : [second.at, first.at];
  if (at === undefined) return;
  yield {
    at,
    template: messages.exporters,
    args: { port: first.port, field: first.field, other: second.field },
    related: [related(relatedAt, messages.other, { field: first.field, port: first.port })],
  };
}
