import { tr } from '../../base/messages/message';
import { relatedAll } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { drExample } from './example';
import { drAutoSyncOf } from './mode';

export const pdMajorityInDr: Rule = {
  code: 'dr-auto-sync/pd-majority-in-dr',
  severity: 'error',
  title: tr('The primary site alone has no majority of PD'),
  why: tr(
    'DR auto-sync lets the primary site continue when the DR site fails. PD decides on that, and needs a majority of its own members. If half of them or more are in the DR site, its failure stops the whole cluster, and nothing switches to `async`.\n\nThe loss of the primary site is different: it takes PD’s majority with it, and you recover by hand.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/two-data-centers-in-one-city-deployment',
    'https://etcd.io/docs/v3.5/faq/',
  ],
  liveCheck: 'pd-ctl member',
  example: { bad: drExample({ members: ['10.0.0.1', '10.0.0.4', '10.0.0.5'] }), good: drExample() },
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    const { labelKey, dr } = mode ?? {};
    if (labelKey === undefined || dr === undefined || !isTiUP(cluster)) return;
    const members = context.ofRole('pd');
    const there = members.filter((member) => context.standing(member).value(labelKey.text) === dr.text);
    const [first, ...others] = there;
    if (first === undefined || members.length < 2 || there.length * 2 < members.length) return;
    yield {
      at: first.head,
      template: tr(
        '{count} of {members} PD members are in the DR site {site}. When it fails, PD has no majority, and the primary site stops too. Put a majority of PD into the primary site.',
      ),
      args: { count: there.length, members: members.length, site: dr.text },
      related: relatedAll(
        others,
        ({ head }) => head,
        tr('{member} in {site}, too.'),
        ({ id }) => ({ member: id, site: dr.text }),
      ),
    };
  },
};
