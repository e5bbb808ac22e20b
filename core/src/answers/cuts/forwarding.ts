/** Tries whether TiDB's `enable-forwarding` keeps the application served while links are cut, and what its detour costs. */

import { hasForwarding } from '../../base/facts/forwarding';
import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { flowsWithDetours } from '../../model/network/detours';
import { statesBandwidth } from '../../model/network/lanes';
import { type Reach, reachOf } from '../../model/network/reach';
import { linkTitle } from '../../model/results/names';
import { busyLinkMessage, isBusyLink, linkTrafficOf } from '../../model/sizing/link-traffic';

const messages = {
  busy: tr('the detour needs {use} of the link {link}'),
  sentence: tr('Forwarded requests take a detour through a third site. {need}.'),
};

/**
 * Returns true if requests of the application fail, and none would with `enable-forwarding` on every TiDB. That is false
 * if no third site connects the ends of a cut, if the setting is on already, or if the version lacks it.
 */
export function isCuredByForwarding(reach: Reach): boolean {
  const { network, situation, failing, offline } = reach;
  if (failing.high === 0 || offline > 0 || situation.cuts.length === 0) return false;
  return hasForwarding(network.facts.version) && withForwarding(reach).failing.high === 0;
}

/** Returns who would reach whom after the edit `forwarding`, which turns it on for every TiDB and TiKV. */
export function withForwarding({ network, situation, origins }: Reach): Reach {
  const forwarding = new Set(origins.flatMap(({ servers }) => servers));
  const stores = new Set(network.facts.nodes.flatMap(({ id, role }) => (role === 'tikv' ? id : [])));
  return reachOf(network, { ...situation, forwarding, forwardingStores: () => stores });
}

export interface BusyDetour {
  /** A clause that names the link. */
  readonly why: Message;
  /** Says what bandwidth the link needs. */
  readonly sentence: Message;
}

/** Returns the busiest link while requests are forwarded, if it is busy. Its traffic is an estimate, so that is a warning. */
export function busyDetourOf({ demand }: Description, reach: Reach): BusyDetour | undefined {
  const flows = statesBandwidth(reach.network) ? flowsWithDetours(reach) : undefined;
  const [busiest] = (flows ? linkTrafficOf(demand, reach.network, flows) : [])
    .filter(isBusyLink)
    .sort((a, b) => (b.use ?? 0) - (a.use ?? 0));
  return (
    busiest && {
      why: message(messages.busy, {
        use: printShare(busiest.use ?? 0, 'rough'),
        link: linkTitle(busiest.link.between),
      }),
      sentence: message(messages.sentence, { need: busyLinkMessage(busiest) }),
    }
  );
}
