/** Reports an absolute directory that is used twice on one host, or twice in a list of TiFlash's directories. */

import { rememberedEach } from '../../base/collections/remembered';
import { tr, trAs } from '../../base/messages/message';
import {
  conflictCandidates,
  type EffectiveInstance,
  type EffectiveTopology,
  hostOf,
  idOf,
  placeOf,
  textOf,
} from '../../input/formats/tiup/effective';
import { tiflashDataDir } from '../../input/formats/tiup/tiflash-dirs';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';
import { onTopology } from './instances';
import { absoluteDirs, areDuplicateEntries, hasDistinctDirs } from './shared-dirs';

const messages = {
  conflict: tr(
    '{dir} on {host} is used twice: {field} of this {section} entry and {other} of {owner}. TiUP refuses the file. Give each its own directory.',
  ),
  twice: tr('{dir} occurs twice in “{list}”, and TiUP refuses the file. Remove one of them.'),
  other: trAs('already', '{dir} is used here'),
} as const;

export const directoryConflict: Rule = {
  code: 'tiup/directory-conflict',
  severity: 'error',
  title: tr('Two instances of one host share a directory'),
  onFragments: true,
  varyingArgs: ['host', 'owner'],
  check: onTopology(dirConflicts, repeatedStorageDirs),
};

/** A directory, with the instance and the field that use it. */
interface DirUse {
  readonly instance: EffectiveInstance;
  readonly field: string;
  readonly dir: string;
}

/**
 * Reports absolute directories that are written identically. `tiup/dir-overlap` covers relative directories, and
 * spellings that differ, such as `/a` and `/a/`.
 */
function* dirConflicts({ instances }: EffectiveTopology): Iterable<Violation> {
  const firstUseByKey = new Map<string, DirUse>();
  // The second argument is an extra cache key, which is not needed here.
  const haveDistinctDirs = mapCached(instances, '', (instance) => hasDistinctDirs(instance));
  // Only instances that share a host, or that repeat a directory themselves, can have a conflict.
  for (const instance of conflictCandidates(instances, haveDistinctDirs)) {
    for (const field of ['data_dir', 'deploy_dir']) {
      for (const dir of absoluteDirs(textOf(instance.values, field))) {
        const key = `${hostOf(instance)} ${dir}`;
        const first = firstUseByKey.get(key);
        if (first === undefined) firstUseByKey.set(key, { instance, field, dir });
        else if (!areDuplicateEntries(instance, first.instance))
          yield conflictViolation({ instance, field, dir }, first);
      }
    }
  }
}

const mapCached = rememberedEach<EffectiveInstance, boolean>();

function conflictViolation({ instance, field, dir }: DirUse, first: DirUse): Violation {
  return {
    at: placeOf(instance, field),
    template: messages.conflict,
    args: {
      dir,
      field,
      host: hostOf(instance),
      section: instance.section.name,
      other: first.field,
      owner: `${first.instance.section.name} ${idOf(first.instance)}`,
    },
    related: [related(placeOf(first.instance, first.field), messages.other, { dir })],
  };
}

/** Reports a directory that occurs twice in one TiFlash storage list, which TiUP rejects while decoding the file. */
function* repeatedStorageDirs({ instances }: EffectiveTopology): Iterable<Violation> {
  for (const { section, node } of instances) {
    if (section.role !== 'tiflash') continue;
    for (const { kind, list, dir, at, first } of tiflashDataDir(node).faults) {
      if (kind !== 'twice') continue;
      yield {
        at,
        template: messages.twice,
        args: { dir, list },
        related: [related(first, messages.other, { dir })],
      };
    }
  }
}
