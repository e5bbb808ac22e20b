import { rememberedEach } from '../../base/collections/remembered';
import { tr, trAs } from '../../base/messages/message';
import {
  comparable,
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
  perPlace: ['host', 'owner'],
  check: onTopology(dirConflict, storageTwice),
};

interface Owner {
  readonly instance: EffectiveInstance;
  readonly field: string;
  readonly dir: string;
}

/** Reports equal absolute directories. `tiup/dir-overlap` covers relative ones, and `/a` against `/a/`. */
function* dirConflict({ instances }: EffectiveTopology): Iterable<Violation> {
  const taken = new Map<string, Owner>();
  const tidy = areTidy(instances, '', (instance) => hasDistinctDirs(instance));
  for (const instance of comparable(instances, tidy)) {
    for (const field of ['data_dir', 'deploy_dir']) {
      for (const dir of absoluteDirs(textOf(instance.values, field))) {
        const key = `${hostOf(instance)} ${dir}`;
        const first = taken.get(key);
        if (first === undefined) taken.set(key, { instance, field, dir });
        else if (!areDuplicateEntries(instance, first.instance))
          yield conflict({ instance, field, dir }, first);
      }
    }
  }
}

const areTidy = rememberedEach<EffectiveInstance, boolean>();

function conflict({ instance, field, dir }: Owner, first: Owner): Violation {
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
function* storageTwice({ instances }: EffectiveTopology): Iterable<Violation> {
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
