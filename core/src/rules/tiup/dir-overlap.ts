import { remembered, rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { find, mapAt } from '../../base/text/tree/walk';
import { absDir, below, cleanDir, withParents } from '../../input/formats/tiup/dirs';
import {
  type EffectiveInstance,
  type EffectiveTopology,
  hostOf,
  hostsOf,
  idOf,
  machinesOf,
  placeOf,
  textOf,
} from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';
import { onTopology } from './instances';
import { areDuplicateEntries, shareDir } from './shared-dirs';

const messages = {
  same: tr(
    '{dir} on {host} is {kind} of this {section} entry and {otherKind} of {owner}: they overlap, and TiUP refuses to deploy. Give one of them another directory.',
  ),
  nested: tr(
    '{dir} on {host}, {kind} of this {section} entry, overlaps with {otherDir}, {otherKind} of {owner}, and TiUP refuses to deploy. Put one of them outside of the other.',
  ),
  other: tr('{dir} is used here'),
  data: tr('the data directory'),
  log: tr('the log directory'),
} as const;

interface Used {
  readonly dir: string;
  readonly kind: 'data' | 'log';
  readonly field: string;
  /**
   * The instance's section, or `monitored` for the exporters' log directory, which is reported at an instance of its
   * host.
   */
  readonly section: string;
  readonly instance: EffectiveInstance;
}

export const dirOverlap: Rule = {
  code: 'tiup/dir-overlap',
  severity: 'error',
  title: tr('Data or log directories that overlap'),
  perPlace: ['host', 'owner'],
  check: onTopology(function* (topology) {
    const user = textOf(topology.global, 'user');
    const deploy = absDir(user, textOf(topology.monitored, 'deploy_dir'));
    const exporterLog = cleanDir(below(deploy, textOf(topology.monitored, 'log_dir')));
    const hosts = hostsOf(topology.instances);
    const given = `${user}\n${exporterLog}`;
    const tidy = areTidy(topology.instances, given, (instance) => isTidy(instance, user, exporterLog));
    const untidy = new Set(topology.instances.filter((_, at) => !tidy[at]));
    for (const instances of machinesOf(topology.instances).all) {
      if (instances.length === 1 && !untidy.has(instances[0])) continue;
      // The exporters' directories come last, once for each host.
      const first = instances.filter((instance) => hosts.get(hostOf(instance))?.[0] === instance);
      const used = [
        ...instances.flatMap((instance) => ownDirs(instance, user)),
        ...first.map((instance) => exporterDir(instance, exporterLog)),
      ];
      const reported = new Set<string>();
      for (const [one, other] of overlapping(used)) {
        // The port or directory conflict of this pair has its own finding.
        if (areDuplicateEntries(one.instance, other.instance) || shareDir(one.instance, other.instance))
          continue;
        const pair = `${idOf(one.instance)}\n${idOf(other.instance)}`;
        if (reported.has(pair) && !isWritten(one) && !isWritten(other)) continue;
        reported.add(pair);
        yield overlap(one, other, instances[0].machine, topology);
      }
    }
  }),
};

/** Returns true if the directory is written in the instance's entry, and is not a default. */
function isWritten({ section, field, instance }: Used): boolean {
  return section !== 'monitored' && find(instance.node, field) !== undefined;
}

/** Returns true if the directories of an instance overlap neither one another nor the exporters' log. */
function isTidy(instance: EffectiveInstance, user: string, exporterLog: string): boolean {
  const dirs = [...ownDirs(instance, user).map(({ dir }) => dir), exporterLog];
  return dirs.every((one, at) => dirs.every((other, place) => at === place || !holds(one, other)));
}

const areTidy = rememberedEach<EffectiveInstance, boolean>();

function holds(outer: string, inner: string): boolean {
  return (
    inner.startsWith(outer) && (inner.length === outer.length || outer === '/' || inner[outer.length] === '/')
  );
}

function exporterDir(instance: EffectiveInstance, dir: string): Used {
  return { dir, kind: 'log', field: 'host', section: 'monitored', instance };
}

/** Pairs each directory with an earlier one that equals it, contains it or is inside it. */
function* overlapping(used: readonly Used[]): Iterable<readonly [Used, Used]> {
  const before = new Map<string, Used>();
  const inside = new Map<string, Used>();
  for (const one of used) {
    const dirs = withParents(one.dir);
    const holder = dirs.find((dir) => before.has(dir));
    const other = before.get(holder ?? '') ?? inside.get(one.dir);
    if (other !== undefined) yield [one, other];
    if (!before.has(one.dir)) before.set(one.dir, one);
    for (const dir of dirs) if (!inside.has(dir)) inside.set(dir, one);
  }
}

/** Returns the absolute data and log directories of an instance, for the given deploy user. */
const ownDirs = remembered((instance: EffectiveInstance, user): readonly Used[] => {
  const section = instance.section.name;
  const deploy = absDir(user, textOf(instance.values, 'deploy_dir'));
  const data = textOf(instance.values, 'data_dir');
  const dirs = (data === '' ? [] : data.split(',')).map((dir) => cleanDir(below(deploy, dir)));
  const log = cleanDir(below(deploy, textOf(instance.values, 'log_dir') || 'log'));
  return [
    ...dirs.map((dir) => ({ dir, kind: 'data', field: 'data_dir', section, instance }) as const),
    { dir: log, kind: 'log', field: 'log_dir', section, instance },
  ];
});

function overlap(one: Used, other: Used, host: string, topology: EffectiveTopology): Violation {
  return {
    at: placeOfDir(one, topology),
    template: one.dir === other.dir ? messages.same : messages.nested,
    args: {
      dir: one.dir,
      host,
      kind: { template: messages[one.kind], args: {} },
      section: one.section,
      otherDir: other.dir,
      otherKind: { template: messages[other.kind], args: {} },
      owner: other.section === 'monitored' ? other.section : `${other.section} ${idOf(other.instance)}`,
    },
    related: [related(placeOfDir(other, topology), messages.other, { dir: other.dir })],
  };
}

function placeOfDir({ section, field, instance }: Used, { root }: EffectiveTopology): Place {
  if (section !== 'monitored') return placeOf(instance, field);
  return find(mapAt(root, 'monitored'), 'log_dir')?.value ?? placeOf(instance, field);
}
