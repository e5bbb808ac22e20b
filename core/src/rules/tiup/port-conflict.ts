import { rememberedEach } from '../../base/collections/remembered';
import type { Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { find, mapAt } from '../../base/text/tree/walk';
import type { Label } from '../../input/cluster/label';
import { rankOf } from '../../input/cluster/level-names';
import {
  comparable,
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
import { freePorts, type UsedPort } from './free-port';
import { onTopology } from './instances';

const messages = {
  conflict: tr(
    'Port {port} of {host} is used twice: {field} of this {section} entry and {other} of {owner}. TiUP refuses the file. Give one of them a free port.',
  ),
  twice: tr(
    '{owner} is listed twice. TiUP refuses the file. Correct the address, or give a second instance on this machine its own ports.',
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
  perPlace: ['host', 'owner'],
  check: onTopology(function* (topology) {
    const taken = new Map<string, UsedPort>();
    const free = freePorts(topology);
    const exporters = exportersOf(topology);
    const exporterPorts = exporters.map(({ port }) => port).join('\n');
    const tidy = areTidy(topology.instances, exporterPorts, (instance) => isTidy(instance, exporters));
    for (const instance of comparable(topology.instances, tidy)) {
      const host = hostOf(instance);
      if (host === '') continue;
      const clashes: Clash[] = [];
      for (const owner of owned(instance)) {
        const first = taken.get(`${host} ${owner.port}`);
        if (first === undefined) taken.set(`${host} ${owner.port}`, owner);
        else clashes.push({ owner, first, fixes: free(owner) });
      }
      const copy = clashes.find(isSameEntry);
      const ofCopy = clashes.filter(({ first }) => first.instance === copy?.first.instance);
      if (copy !== undefined) yield listedTwice(copy, ofCopy);
      for (const clash of clashes) {
        if (!ofCopy.includes(clash)) yield { ...conflict(clash.owner, clash.first), fixes: clash.fixes };
      }
    }
    yield* amongExporters(exporters, topology);
    for (const owner of taken.values()) {
      const exporter = exporters.find(({ port }) => port === owner.port);
      if (exporter !== undefined) yield { ...withExporter(owner, exporter), fixes: free(owner) };
    }
  }),
};

interface Clash {
  readonly owner: UsedPort;
  readonly first: UsedPort;
  readonly fixes: readonly Fix[];
}

/** Returns true if two entries of one section have the same address and main port. */
function isSameEntry({ owner, first }: Clash): boolean {
  const { section } = owner.instance;
  const isOther = first.instance !== owner.instance && first.instance.section === section;
  return isOther && owner.field === section.mainPort && first.field === section.mainPort;
}

/**
 * Returns one violation for all ports of a copied entry. If the location labels differ, another machine was meant, so
 * new ports are not offered as a fix.
 */
function listedTwice({ owner, first }: Clash, clashes: readonly Clash[]): Violation {
  const [own, other] = [owner, first].map(({ instance }) => labelsOf(instance));
  const isElsewhere = own?.some(({ key, value }) =>
    other?.some((label) => label.key === key && label.value !== value && rankOf(key) !== undefined),
  );
  const edits = clashes.flatMap(({ fixes }) => fixes[0]?.edits ?? []);
  const canFix = !isElsewhere && clashes.every(({ fixes }) => fixes.length > 0);
  const fixes = canFix ? choiceFix(messages.ownPorts, {}, edits) : [];
  return { ...conflict(owner, first), template: messages.twice, fixes };
}

function labelsOf({ node }: EffectiveInstance): readonly Label[] {
  return ['config', 'learner_config'].flatMap((home) =>
    ['server.labels', 'labels'].flatMap((path) => readLabels(mapAt(node, home), path, 'config')),
  );
}

function owned(instance: EffectiveInstance): readonly UsedPort[] {
  const owners = instance.section.ports.map((field) => {
    return { instance, field, port: numberOf(instance.values, field) };
  });
  // An unreadable port is 0 and is ignored. TiUP compares ng_port even at 0.
  return owners.filter(({ field, port }) => port !== 0 || field === 'ng_port');
}

/** Returns true if the ports of an instance differ from one another and from the exporters' ports. */
function isTidy(instance: EffectiveInstance, exporters: readonly Exporter[]): boolean {
  const ports = [...owned(instance), ...exporters].map(({ port }) => port);
  return new Set(ports).size === ports.length;
}

const areTidy = rememberedEach<EffectiveInstance, boolean>();

function conflict(owner: UsedPort, first: UsedPort): Violation {
  const { instance, field, port } = owner;
  return {
    at: placeOf(instance, field),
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

function withExporter({ instance, field, port }: UsedPort, exporter: Exporter): Violation {
  const args = { host: hostOf(instance), section: instance.section.name, port, field, other: exporter.field };
  const other = { field: exporter.field, port };
  return {
    at: placeOf(instance, field),
    template: messages.exporter,
    args,
    related: [related(exporter.at, messages.other, other)],
  };
}

function exportersOf({ root, monitored: values }: EffectiveTopology): Exporter[] {
  const map = mapAt(root, 'monitored');
  return monitored.fields
    .filter(({ type }) => type === 'port')
    .map(({ name }) => ({ field: name, port: numberOf(values, name), at: find(map, name)?.value }));
}

/** Reports a clash between the two exporters, once for the cluster. */
function* amongExporters(
  [one, other]: readonly Exporter[],
  topology: EffectiveTopology,
): Iterable<Violation> {
  if (one === undefined || other === undefined || one.port !== other.port) return;
  if (topology.instances.length === 0 || one.port === 0) return;
  const [at, first] = other.at === undefined ? [one.at, undefined] : [other.at, one.at];
  if (at === undefined) return;
  yield {
    at,
    template: messages.exporters,
    args: { port: one.port, field: one.field, other: other.field },
    related: [related(first, messages.other, { field: one.field, port: one.port })],
  };
}
