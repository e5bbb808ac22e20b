/**
 * Checks PD's microservices. `global.pd_mode: ms` and sections such as `tso_servers` require each other, and the
 * cluster's version must support microservices.
 */

import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { related, safeFix } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { topologySectionOf, writtenScalarAt } from './instances';

/** The first version with PD's microservices. */
const minVersion = 'v7.3.0';

export const pdMicroservices: Rule = {
  code: 'tiup/pd-microservices',
  severity: 'error',
  title: tr('PD’s mode and its microservices do not match'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    const mode = writtenScalarAt(topologySectionOf(cluster, context, 'global'), 'pd_mode');
    if (mode !== undefined && mode.text !== 'ms') {
      yield {
        at: mode,
        severity: 'warning',
        template: messages.unknown,
        args: { mode: mode.text },
        // Offer the fix only for a near miss, such as `MS` or `mcs`.
        fixes: /^m.?s.?$/i.test(mode.text) ? safeFix(messages.rename, {}, [{ at: mode, newText: 'ms' }]) : [],
      };
      return;
    }
    const serviceSections = cluster.sections.filter(({ name }) => microserviceSections.has(name));
    const [firstSection] = serviceSections;
    const at = mode ?? firstSection?.key;
    if (at === undefined) return;
    if (mode === undefined)
      yield { at, template: messages.noMode, args: { section: firstSection?.name ?? '' } };
    else if (!serviceSections.some(({ name }) => name === 'tso_servers'))
      yield { at, template: messages.noTso };
    const { value: version, origin, at: versionAt } = cluster.version;
    if (origin === 'default' || atLeast(version, minVersion)) return;
    yield {
      at,
      template: messages.old,
      args: { version },
      related: [related(versionAt, tr('The version.'))],
    };
  },
};

const microserviceSections = new Set(['tso_servers', 'scheduling_servers']);

const messages = {
  unknown: tr(
    'pd_mode {mode} means nothing: TiUP knows only ms, and starts an ordinary PD. Write ms, or remove it.',
  ),
  rename: tr('Write ms'),
  noTso: tr(
    'PD runs as an API service, but no tso_servers hand out timestamps: nothing can commit. Add TSO nodes, two at least.',
  ),
  noMode: tr(
    '{section} run only with `global.pd_mode: ms`, which is not set: they do not start with an ordinary PD.',
  ),
  old: tr('PD’s microservices exist since v7.3, and this cluster is {version}.'),
};
