import { losesQuorum } from '../../answers/judge/by-counts';
import { tr } from '../../base/messages/message';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { drAutoSyncOf } from './mode';

export const pdMajorityInDr: Rule = {
  code: 'dr-auto-sync/pd-majority-in-dr',
  severity: 'error',
  title: tr('The primary site alone has no majority of PD'),
  check: function* (cluster, context) {
    const mode = drAutoSyncOf(cluster, context);
    const { labelKey, dr } = mode ?? {};
    if (labelKey === undefined || dr === undefined || !isTiUP(cluster)) return;
    const members = context.ofRole('pd');
    const membersInDr = members.filter(
      (member) => context.locationOf(member).value(labelKey.text) === dr.text,
    );
    const [first, ...others] = membersInDr;
    if (first === undefined || members.length < 2 || !losesQuorum(membersInDr.length, members.length)) return;
    yield {
      at: first.head,
      template: tr(
        '{count} of {members} PD members are in the DR site {site}. When it fails, PD has no majority, and the primary site stops too. Put a majority of PD into the primary site.',
      ),
      args: { count: membersInDr.length, members: members.length, site: dr.text },
      related: relatedForFirstFew(others, ({ head, id }) =>
        related(head, tr('{member} in {site}, too.'), { member: id, site: dr.text }),
      ),
    };
  },
};
