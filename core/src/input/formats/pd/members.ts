/** `pd-ctl member` and `pd-ctl health`: the PD members as they know one another. */

import type { Finding } from '../../../base/findings/finding';
import type { YamlNode } from '../../../base/text/tree/node';
import { booleanOf } from '../../../base/text/tree/scalar';
import { asMap, asScalar, asSequence, find } from '../../../base/text/tree/walk';
import type { RunningMember } from '../../cluster/running';
import { dumpCode, dumpFinding, messages } from './messages';

export interface ReadMembers {
  readonly members: readonly RunningMember[];
  readonly findings: readonly Finding[];
}

export function readMembers(root: YamlNode): ReadMembers {
  const pair = find(asMap(root), 'members');
  const items = asSequence(pair?.value ?? root)?.items ?? [];
  const leader = asScalar(find(asMap(find(asMap(root), 'leader')?.value), 'name')?.value)?.text;
  const members = items.flatMap((item): RunningMember[] => {
    const map = asMap(item);
    const name = asScalar(find(map, 'name')?.value);
    const url = asScalar(asSequence(find(map, 'client_urls')?.value)?.items[0]);
    if (name === undefined || url === undefined) return [];
    const isHealthy = booleanOf(asScalar(find(map, 'health')?.value)?.text);
    return [
      {
        name: name.text,
        address: url.text.replace(/^\w+:\/\//, '').replace(/\/.*$/, ''),
        at: name,
        ...(isHealthy === undefined ? {} : { isHealthy }),
        ...(name.text === leader ? { isLeader: true } : {}),
      },
    ];
  });
  const findings =
    members.length > 0
      ? []
      : [dumpFinding([dumpCode.empty, 'warning'], pair?.key ?? root, messages.emptyList)];
  return { members, findings };
}
