import { remembered } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import { replaceScalar } from '../../base/text/edit/edit';
import type { MapNode } from '../../base/text/tree/node';
import { choiceFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { instancesOf, mapOf, writtenIn } from './instances';

const fields = ['deploy_dir', 'data_dir', 'log_dir'];

export const tildeDir: Rule = {
  code: 'tiup/tilde-dir',
  severity: 'warning',
  title: tr('A directory that begins with ~'),
  perPlace: ['field', 'dir'],
  check: function* (cluster, context) {
    const maps = [
      mapOf(cluster, context, 'global'),
      mapOf(cluster, context, 'monitored'),
      ...instancesOf(cluster, context).map(({ node }) => node),
    ];
    for (const map of maps) {
      if (map !== undefined) yield* tildes(map, String(context.topology().global.user));
    }
  },
};

const messages = {
  tilde: tr('{field} {dir} is not the home: TiUP creates a directory named ~. Write the whole path.'),
  home: tr('Write {home} for ~'),
};

/** Returns the directories of a map that begin with `~`. The `data_dir` of TiFlash may be a list with commas. */
const tildes = remembered((map: MapNode, user: string): readonly Violation[] => {
  const home = user === 'root' ? '/root' : `/home/${user}`;
  return fields.flatMap((field) => {
    const at = writtenIn(map, field);
    if (at === undefined || !/^~(?:\/|$)/.test(at.text)) return [];
    const whole = at.text.replace(/(?<=^|,\s*)~(?=[/,]|$)/g, () => home);
    const fixes = [choiceFix(messages.home, { home }, replaceScalar(at, whole))];
    return { at, template: messages.tilde, args: { field, dir: at.text }, fixes };
  });
});
