/**
 * Reports data and log directories on one machine that are equal or inside one another. That includes the log
 * directory of the exporters, the monitoring agents that TiUP runs on every machine.
 */

import { remembered, rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { find, mapAt } from '../../base/text/tree/walk';
import { absDir, cleanDir, resolveDir, withParents } from '../../input/formats/tiup/dirs';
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

/** A data or log directory of an instance or of the exporters. */
interface DirUse {
  readonly dir: string;
  readonly kind: 'data' | 'log';
  readonly field: string;
  /** The instance's section, or `monitored` for the exporters' log directory. */
  readonly section: string;
  /** The directory's owner. The exporters are not an instance, so the first instance on their host stands in for them. */
  readonly instance: EffectiveInstance;
}

export const dirOverlap: Rule = {
  code: 'tiup/dir-overlap',
  severity: 'error',
  onFragments: true,
  title: tr('Data or log directories that overlap'),
  varyingArgs: ['host', 'owner'],
  check: onTopology(function* (topology) {
    const user = textOf(topology.global, 'user');
    const deployDir = absDir(user, textOf(topology.monitored, 'deploy_dir'));
    const exporterLog = cleanDir(resolveDir(deployDir, textOf(topology.monitored, 'log_dir')));
    const hosts = hostsOf(topology.instances);
    const cacheKey = `${user}\n${exporterLog}`;
    const isCleanByIndex = mapCached(topology.instances, cacheKey, (instance) =>
      hasNoOwnOverlap(instance, user, exporterLog),
    );
    const selfOverlapping = new Set(topology.instances.filter((_, index) => !isCleanByIndex[index]));
    for (const instances of machinesOf(topology.instances).all) {
      if (instances.length === 1 && !selfOverlapping.has(instances[0])) continue;
      // The exporters' log directory is added once for each host, with the host's first instance.
      const firstOnEachHost = instances.filter((instance) => hosts.get(hostOf(instance))?.[0] === instance);
      const usedDirs = [
        ...instances.flatMap((instance) => ownDirs(instance, user)),
        ...firstOnEachHost.map((instance) => exporterDir(instance, exporterLog)),
      ];
      const reportedPairs = new Set<string>();
      for (const [use, other] of overlappingPairs(usedDirs)) {
        // `tiup/port-conflict` or `tiup/directory-conflict` reports such a pair.
        if (areDuplicateEntries(use.instance, other.instance) || shareDir(use.instance, other.instance))
          continue;
        const pair = `${idOf(use.instance)}\n${idOf(other.instance)}`;
        // Report a pair of instances again only for a directory that the file states explicitly.
        if (reportedPairs.has(pair) && !isWritten(use) && !isWritten(other)) continue;
        reportedPairs.add(pair);
        yield overlapViolation(use, other, instances[0].machine, topology);
      }
    }
  }),
};

/** Returns true if the directory is written in the instance's entry, and is not a default. */
function isWritten({ section, field, instance }: DirUse): boolean {
  return section !== 'monitored' && find(instance.node, field) !== undefined;
}

/** Returns true if the directories of an instance overlap neither one another nor the exporters' log. */
function hasNoOwnOverlap(instance: EffectiveInstance, user: string, exporterLog: string): boolean {
  const dirs = [...ownDirs(instance, user).map(({ dir }) => dir), exporterLog];
  return dirs.every((dir, index) =>
    dirs.every((other, otherIndex) => index === otherIndex || !contains(dir, other)),
  );
}

/** Maps a list of instances, with a cache. The second argument must encode all other inputs of the mapping. */
const mapCached = rememberedEach<EffectiveInstance, boolean>();

/** Returns true if `inner` equals `outer` or is inside it. */
function contains(outer: string, inner: string): boolean {
  return (
    inner.startsWith(outer) && (inner.length === outer.length || outer === '/' || inner[outer.length] === '/')
  );
}

function exporterDir(instance: EffectiveInstance, dir: string): DirUse {
  return { dir, kind: 'log', field: 'host', section: 'monitored', instance };
}

/** Pairs each directory with an earlier one that equals it, contains it or is inside it. */
function* overlappingPairs(used: readonly DirUse[]): Iterable<readonly [DirUse, DirUse]> {
  // The first use of each directory seen so far.
  const useByDir = new Map<string, DirUse>();
  // The first use in or below each directory. A use of `/a/b` is recorded under both `/a/b` and `/a`.
  const useByAncestor = new Map<string, DirUse>();
  for (const current of used) {
    const dirAndParents = withParents(current.dir);
    const enclosingDir = dirAndParents.find((dir) => useByDir.has(dir));
    const other = useByDir.get(enclosingDir ?? '') ?? useByAncestor.get(current.dir);
    if (other !== undefined) yield [current, other];
    if (!useByDir.has(current.dir)) useByDir.set(current.dir, current);
    for (const dir of dirAndParents) if (!useByAncestor.has(dir)) useByAncestor.set(dir, current);
  }
}

/** Returns the absolute data and log directories of an instance, for the given deploy user. */
const ownDirs = remembered((instance: EffectiveInstance, user): readonly DirUse[] => {
  const section = instance.section.name;
  const deployDir = absDir(user, textOf(instance.values, 'deploy_dir'));
  const data = textOf(instance.values, 'data_dir');
  const dirs = (data === '' ? [] : data.split(',')).map((dir) => cleanDir(resolveDir(deployDir, dir)));
  const log = cleanDir(resolveDir(deployDir, textOf(instance.values, 'log_dir') || 'log'));
  return [
    ...dirs.map((dir) => ({ dir, kind: 'data', field: 'data_dir', section, instance }) as const),
    { dir: log, kind: 'log', field: 'log_dir', section, instance },
  ];
});

function overlapViolation(use: DirUse, other: DirUse, host: string, topology: EffectiveTopology): Violation {
  return {
    at: placeOfDir(use, topology),
    template: use.dir === other.dir ? messages.same : messages.nested,
    args: {
      dir: use.dir,
      host,
      kind: { template: messages[use.kind], args: {} },
      section: use.section,
      otherDir: other.dir,
      otherKind: { template: messages[other.kind], args: {} },
      owner: other.section === 'monitored' ? other.section : `${other.section} ${idOf(other.instance)}`,
    },
    related: [related(placeOfDir(other, topology), messages.other, { dir: other.dir })],
  };
}

function placeOfDir({ section, field, instance }: DirUse, { root }: EffectiveTopology): Place {
  if (section !== 'monitored') return placeOf(instance, field);
  return find(mapAt(root, 'monitored'), 'log_dir')?.value ?? placeOf(instance, field);
}
