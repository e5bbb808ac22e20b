import { tr } from '../../base/messages/message';
import type { MapNode } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import { sharedConfig } from '../../input/config/component-maps';
import { findAll } from '../../input/formats/keys';
import type { Rule, Violation } from '../rule';
import { instancesOf } from './instances';

const dirListKeys = ['storage.main.dir', 'storage.latest.dir'];

export const tiflashNestedStorage: Rule = {
  code: 'tiup/tiflash-nested-storage',
  severity: 'warning',
  title: tr('TiFlash directories that TiUP does not see'),
  onFragments: true,
  check: function* (cluster, context) {
    const instances = instancesOf(cluster, context).filter(({ section }) => section.role === 'tiflash');
    if (instances.length === 0) return;
    yield* nestedKeyViolations(sharedConfig(cluster, 'tiflash'));
    for (const instance of context.ofRole('tiflash')) yield* nestedKeyViolations(asMap(instance.config));
  },
};

/** Reports directory lists that are written as nested maps. TiUP finds them only under one dotted key. */
function* nestedKeyViolations(config: MapNode | undefined): Iterable<Violation> {
  for (const dottedKey of dirListKeys) {
    for (const { pair } of findAll(config, dottedKey)) {
      if (pair.key.text === dottedKey) continue;
      yield {
        at: pair.key,
        template: tr(
          'TiUP does not see {list} in this spelling: it uses and checks `data_dir` instead of these directories. Write `{list}` as one key.',
        ),
        args: { list: dottedKey },
      };
    }
  }
}
