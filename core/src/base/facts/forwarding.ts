/**
 * Lists what is known about TiDB's setting `enable-forwarding`, which sends a request to a leader through a follower.
 * - Only TiDB needs it for queries, and TiDB reads it at its start. It covers the requests to PD and to TiKV.
 * - TiKV's own `pd.enable-forwarding` covers only what a store sends to PD. Source: tikv/tikv, pull request 9753.
 * - TiCDC needs no setting. Source: pingcap/tiflow, pull request 11076, since which it always forwards to PD.
 */

import { type Message, message, tr } from '../messages/message';
import { atLeast, introducingRelease, isSameLine } from './versions';

/** The setting of each component, by its path. */
export const forwardingKeys = { tidb: 'enable-forwarding', tikv: 'pd.enable-forwarding' } as const;

/** The edit of `compare` that turns both settings on. */
export const forwardingEdit = 'forwarding';

/** Source: TiDB documentation, tidb-configuration-file. */
export const forwardingSince = 'v5.0.0';

const faults = [
  {
    // Source: the labels of tikv/pd#7416 name the lines from v6.1 on. The releases are the first tags with its fix.
    isIn: (version: string) =>
      atLeast(version, 'v6.1.0') && !introducingRelease(version, ['v7.1.3', 'v7.5.1', 'v7.6.0']),
    text: tr(
      'In {version}, forwarding fails if PD’s leader moves behind the cut (tikv/pd#7416, fixed in v7.1.3 and v7.5.1).',
    ),
  },
  {
    // Source: pingcap/tidb#52394. The fault came with the second replica selector of tikv/client-go.
    isIn: (version: string) => isSameLine(version, 'v8.0.0'),
    text: tr(
      'In {version}, forwarding makes queries fail for minutes if a TiKV goes down (pingcap/tidb#52394, fixed in v8.1.0).',
    ),
  },
];

export function hasForwarding(version: string): boolean {
  return atLeast(version, forwardingSince);
}

/** Returns the known fault that forwarding has in a version, if there is one. */
export function forwardingFault(version: string): Message | undefined {
  const fault = faults.find(({ isIn }) => isIn(version));
  return fault && message(fault.text, { version });
}
